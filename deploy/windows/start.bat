@echo off
chcp 65001 >nul
cd /d "%~dp0"
python\python.exe -c "" 2>nul && goto run
echo.
echo   无法启动，未作任何改动。压缩包须先全部解压；本程序需要 64 位的 Windows 10 或 11。
echo.
pause
exit /b 1
:run
start "" python\@PYTHON@.exe -X utf8 start.py @ACTION@
