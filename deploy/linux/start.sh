#!/bin/sh
# Runs an entry of the menu: start (the default), stop, reset-password or take-over.
# If Python itself cannot run, only this script can say so.
here=$(cd "$(dirname "$0")" && pwd) || exit 1
python="$here/python/bin/python3"
export PYTHONNOUSERSITE=1
unset PYTHONHOME PYTHONPATH PYTHONSAFEPATH

if said=$(cd "$here/app" 2>&1 && "$python" -c 'import config.desktop.__main__' 2>&1); then
  cd "$here/app" && exec "$python" -X utf8 -m config.desktop "$@"
fi

case "$said" in
  *GLIBC_*) why="这台电脑的系统版本太旧。本程序需要 glibc 2.28 或更新版本，请升级系统。" ;;
  *) why="程序与这台电脑的处理器（$(uname -m)）不符、文件不完整，或被系统的安全中心拦截。请管理员核对安装包，并允许运行 $here 中的程序。" ;;
esac
[ -x "$python" ] || why="程序文件缺失或没有执行权限，经 U 盘复制的文件夹常会这样。请改用 .deb 安装包。"
log=$(mktemp -t duty-evaluation-XXXXXX.log) && printf '%s\n' "$said" >"$log"
text=$(printf '未能启动，数据未作任何改动。\n%s\n\n详细记录：%s' "$why" "$log")
printf '%s\n' "$text" >&2
sh "$here/app/config/desktop/tell.sh" error "$text"
exit 1
