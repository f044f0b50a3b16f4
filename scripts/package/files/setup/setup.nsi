; Installs spotify-peer for the current user. It writes and removes nothing in the data folder or the music folders.
!include common.nsh
!include MUI2.nsh
OutFile "${SETUP}"
BrandingText "spotify-peer ${VERSION}"
AllowSkipFiles off

!define PROGRAM_FOLDER "$LOCALAPPDATA\Programs\spotify-peer"
!define SHORTCUT "$SMPROGRAMS\spotify-peer.lnk"
!define WINDOWS_KEY "Software\Microsoft\Windows\CurrentVersion"
!define APP_KEY "${WINDOWS_KEY}\Uninstall\spotify-peer"

!define MUI_ICON "${ICON}"
!define MUI_UNICON "${ICON}"
!define MUI_UNCONFIRMPAGE_TEXT_TOP "This removes the program. Your music, playlists, settings and backups stay where they are."
Page custom ShowChoice ReadChoice
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English

Var Checkbox
Var StartsAtLogin

; The folder is fixed, because upgrades replace whole subfolders of it.
Function un.onInit
  StrCpy $INSTDIR "${PROGRAM_FOLDER}"
FunctionEnd

Function .onInit
  StrCpy $INSTDIR "${PROGRAM_FOLDER}"
  StrCpy $StartsAtLogin ${BST_CHECKED}
  ; An upgrade keeps the earlier choice.
  ReadRegStr $0 HKCU "${WINDOWS_KEY}\Run" spotify-peer
  ${If} $0 == ""
  ${AndIf} ${FileExists} "$INSTDIR\uninstall.exe"
    StrCpy $StartsAtLogin ${BST_UNCHECKED}
  ${EndIf}
FunctionEnd

Function ShowChoice
  !insertmacro MUI_HEADER_TEXT "Install spotify-peer" "One music library for all the computers and phones in your home."
  nsDialogs::Create 1018
  Pop $0
  ${NSD_CreateLabel} 0 0 100% 100u "spotify-peer shares your Music folder with your home network, and opens in your browser. \
    If you already use it, your library and settings are kept.$\n$\n\
    If Windows Firewall asks about Node.js, allow it on private networks. This needs an administrator.$\n$\n\
    Windows blocks phones and other computers on a public network, and new networks are public. At home, open \
    Settings > Network && internet > Properties, and choose Private."
  Pop $0
  ${NSD_CreateCheckbox} 0 104u 100% 12u "&Start spotify-peer when I log in"
  Pop $Checkbox
  ${NSD_SetState} $Checkbox $StartsAtLogin
  nsDialogs::Show
FunctionEnd

Function ReadChoice
  ${NSD_GetState} $Checkbox $StartsAtLogin
FunctionEnd

; Windows can't delete a program that is running, so nothing else is removed before Node has gone.
!macro RemoveProgram
  StrCpy $2 0
  ${DoWhile} ${FileExists} "$INSTDIR\runtime\node.exe"
    ${If} $2 > 40
      MessageBox MB_ICONEXCLAMATION|MB_RETRYCANCEL "spotify-peer is still running. Close its windows, or end Node.js in \
        Task Manager, and try again." /SD IDCANCEL IDRETRY +2
      Quit
    ${EndIf}
    Delete "$INSTDIR\runtime\node.exe"
    IntOp $2 $2 + 1
    Sleep 250
  ${Loop}
  RMDir /r "$INSTDIR\build"
  RMDir /r "$INSTDIR\licenses"
  RMDir /r "$INSTDIR\node_modules"
  RMDir /r "$INSTDIR\runtime"
  RMDir /r "$INSTDIR\tools"
!macroend

Section
  SetAutoClose true
  ; This fails if the program is missing or broken, which installing puts right.
  !insertmacro Try "service setup"
  !insertmacro RemoveProgram
  SetOutPath $INSTDIR
  File /r /x "Open spotify-peer.cmd" /x "Start with the computer.cmd" "${FOLDER}/*"
  File "${LAUNCHER}"
  WriteUninstaller "$INSTDIR\uninstall.exe"
  CreateShortcut "${SHORTCUT}" "$INSTDIR\Open spotify-peer.exe"
  WriteRegStr HKCU "${APP_KEY}" DisplayName spotify-peer
  WriteRegStr HKCU "${APP_KEY}" DisplayVersion "${VERSION}"
  WriteRegStr HKCU "${APP_KEY}" DisplayIcon "$INSTDIR\Open spotify-peer.exe"
  WriteRegStr HKCU "${APP_KEY}" UninstallString '"$INSTDIR\uninstall.exe"'
  WriteRegDWORD HKCU "${APP_KEY}" NoModify 1
  WriteRegDWORD HKCU "${APP_KEY}" NoRepair 1

  DetailPrint "Starting spotify-peer..."
  ${If} $StartsAtLogin == ${BST_CHECKED}
    !insertmacro Run "service setup --login"
    ReadRegStr $0 HKCU "${WINDOWS_KEY}\Run" spotify-peer
    ${If} $0 == ""
      !insertmacro Run "service install"
    ${EndIf}
  ${Else}
    !insertmacro Run "service setup --no-login"
  ${EndIf}
  !insertmacro Run open
SectionEnd

Section Uninstall
  !insertmacro Try "service setup --no-login"
  !insertmacro RemoveProgram
  Delete "$INSTDIR\LICENSE"
  Delete "$INSTDIR\package.json"
  Delete "$INSTDIR\spotify-peer.cmd"
  Delete "$INSTDIR\Open spotify-peer.exe"
  Delete "$INSTDIR\uninstall.exe"
  RMDir $INSTDIR
  Delete "${SHORTCUT}"
  DeleteRegValue HKCU "${WINDOWS_KEY}\Run" spotify-peer
  DeleteRegKey HKCU "${APP_KEY}"
SectionEnd
