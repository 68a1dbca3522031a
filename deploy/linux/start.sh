#!/bin/sh
# Starts the site without a terminal and opens it in a browser. A second double-click only opens it again.
cd "$(dirname "$0")" || exit 1
mkdir -p -m 700 data
[ -n "$PORT" ] || export PORT=8000
export DATA_DIR="$PWD/data"
command -v notify-send >/dev/null && notify-send "代表述职评议" "正在启动，第一次约需一分钟。浏览器会自动打开。"
exec python/bin/python3 app/manage.py serve --without-demo --browser >>data/start.log 2>&1
