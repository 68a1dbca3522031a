@echo off
chcp 65001 >nul
title 代表述职评议  使用期间请不要关闭此窗口
cd /d "%~dp0"
if not defined PORT set "PORT=8000"
set "DATA_DIR=%~dp0data"
set "PYTHONUTF8=1"
set "LC_ALL=zh_CN.UTF-8"
echo.
echo   正在启动，第一次约需一分钟。浏览器会自动打开。
echo   使用期间请不要关闭此窗口；关闭窗口即停止，资料都会保留。
echo.
python\python.exe app\manage.py serve --without-demo --browser
if errorlevel 1 pause
