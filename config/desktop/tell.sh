#!/bin/sh
# Shows a text on a Linux desktop, with whatever that has: tell.sh error|info TEXT
title="代表述职评议"
[ -n "$DISPLAY$WAYLAND_DISPLAY" ] || exit 0
has() { command -v "$1" >/dev/null; }

[ "$1" != error ] && has notify-send && notify-send --icon=duty-evaluation "$title" "$2" && exit 0
[ "$1" = error ] && kind=error || kind=info
# zenity refuses Chinese unless the language of the session is in UTF-8
has zenity && LC_ALL=C.UTF-8 exec zenity "--$kind" --no-markup --width=480 --ok-label=确定 --title="$title" --text="$2"
[ "$1" = error ] || exit 0
has kdialog && exec kdialog --title "$title" --error "$2"
has notify-send && notify-send --urgency=critical "$title" "$2"
file=$(mktemp -t duty-evaluation-XXXXXX.txt) && printf '%s\n\n%s\n' "$title" "$2" >"$file" && exec xdg-open "$file"
