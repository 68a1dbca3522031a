; The installer for Windows. config/installers/windows.py defines the names in capitals, and the macro Entries.
; It writes to the user's own folders and registry only, and never touches the data.
; It is a 64-bit program, so that Windows itself refuses it where the product could not run.
Target amd64-unicode
RequestExecutionLevel user
ManifestDPIAware true
SetCompressor /SOLID lzma
Name "${TITLE}"
OutFile "${INSTALLER}"
InstallDir "$LOCALAPPDATA\Programs\${NAME}"
BrandingText "${TITLE} ${VERSION}"

!include FileFunc.nsh
!include MUI2.nsh
!include WinVer.nsh

!define LISTED "Software\Microsoft\Windows\CurrentVersion\Uninstall\${NAME}"
!define MUI_ICON "${FOLDER}/icon.ico"
!define MUI_UNICON "${FOLDER}/icon.ico"
!define MUI_WELCOMEPAGE_TEXT "即将安装${TITLE} ${VERSION}，不需要管理员权限，也不需要联网。$\n$\n已装有本程序的，数据全部保留。安装时会先停止正在运行的程序，请不要在投票期间安装。"
!define MUI_FINISHPAGE_TEXT "以后请从桌面或开始菜单打开“${TITLE}”。$\n$\n原来使用免安装文件夹的，请在开始菜单中选择“导入原有数据”。"
!define MUI_FINISHPAGE_RUN
!define MUI_FINISHPAGE_RUN_FUNCTION Start
!define MUI_UNCONFIRMPAGE_TEXT_TOP "只卸载程序。数据保留在 $LOCALAPPDATA\${NAME}，重新安装后可以接着使用。"
!insertmacro MUI_PAGE_WELCOME
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE SimpChinese

!macro Entry name python action
  CreateShortcut "$SMPROGRAMS\${TITLE}\${name}.lnk" "$INSTDIR\python\${python}.exe" "-X utf8 start.py ${action}" "$INSTDIR\icon.ico"
!macroend

!macro Refuse sentence
  MessageBox MB_ICONSTOP "${sentence}" /SD IDOK
  SetErrorLevel 2
  Quit
!macroend

; Stops the site and moves the program into former\. Windows moves no folder that is in use.
!macro SetAside
  SetOutPath "$INSTDIR"
  ${If} ${FileExists} "$INSTDIR\python\pythonw.exe"
    ExecWait '"$INSTDIR\python\pythonw.exe" -X utf8 -m config.desktop stop --quiet'
  ${EndIf}
  RMDir /r "$INSTDIR\former"
  CreateDirectory "$INSTDIR\former"
  ${For} $0 1 10
    Rename "$INSTDIR\python" "$INSTDIR\former\python"
    Rename "$INSTDIR\app" "$INSTDIR\former\app"
    ${IfNot} ${FileExists} "$INSTDIR\python\*.*"
    ${AndIfNot} ${FileExists} "$INSTDIR\app\*.*"
      ${ExitFor}
    ${EndIf}
    Sleep 1000
  ${Next}
  ${If} $0 > 10
    !insertmacro PutBack
    !insertmacro Refuse "程序仍在使用中，未作任何改动。请关闭它的所有窗口，或重新启动电脑后再试。"
  ${EndIf}
!macroend

!macro PutBack
  Rename "$INSTDIR\former\python" "$INSTDIR\python"
  Rename "$INSTDIR\former\app" "$INSTDIR\app"
  RMDir "$INSTDIR\former"
!macroend

Function .onInit
  ${IfNot} ${AtLeastWin10}
    !insertmacro Refuse "这个安装包需要 64 位的 Windows 10 或 11，未作任何改动。请换一台电脑安装。"
  ${EndIf}
  ${GetRoot} "$INSTDIR" $0
  ${DriveSpace} "$0\" "/D=F /S=M" $1
  ; twice: the installer first unpacks itself into the folder for temporary files
  IntOp $2 ${MEGABYTES} * 2
  ${If} $1 != ""
  ${AndIf} $1 < $2
    !insertmacro Refuse "$0 盘空间不足，未作任何改动。安装需要 $2 MB，请腾出空间后再试。"
  ${EndIf}
FunctionEnd

Function Start
  Exec '"$INSTDIR\python\pythonw.exe" -X utf8 start.py start'
FunctionEnd

Section
  !insertmacro SetAside
  SetOverwrite try
  ClearErrors
  File /r "${FOLDER}/*"
  ${If} ${Errors}
    RMDir /r "$INSTDIR\python"
    RMDir /r "$INSTDIR\app"
    !insertmacro PutBack
    !insertmacro Refuse "文件无法写入，安装已撤销，数据未作任何改动。请检查磁盘空间和杀毒软件后再试。"
  ${EndIf}
  SetOutPath "$INSTDIR"
  RMDir /r "$INSTDIR\former"
  WriteUninstaller "$INSTDIR\uninstall.exe"
  CreateDirectory "$SMPROGRAMS\${TITLE}"
  !insertmacro Entries
  CopyFiles /SILENT "$SMPROGRAMS\${TITLE}\${TITLE}.lnk" "$DESKTOP"
  WriteRegStr HKCU "${LISTED}" DisplayName "${TITLE}"
  WriteRegStr HKCU "${LISTED}" DisplayVersion "${VERSION}"
  WriteRegStr HKCU "${LISTED}" DisplayIcon "$INSTDIR\icon.ico"
  WriteRegStr HKCU "${LISTED}" UninstallString '"$INSTDIR\uninstall.exe"'
  WriteRegDWORD HKCU "${LISTED}" NoModify 1
  WriteRegDWORD HKCU "${LISTED}" NoRepair 1
SectionEnd

Section Uninstall
  !insertmacro SetAside
  RMDir /r "$INSTDIR\former"
  Delete "$INSTDIR\*.bat"
  Delete "$INSTDIR\start.py"
  Delete "$INSTDIR\icon.ico"
  Delete "$INSTDIR\LICENSES.txt"
  Delete "$INSTDIR\uninstall.exe"
  SetOutPath "$TEMP"
  RMDir "$INSTDIR"
  RMDir /r "$SMPROGRAMS\${TITLE}"
  Delete "$DESKTOP\${TITLE}.lnk"
  DeleteRegKey HKCU "${LISTED}"
SectionEnd
