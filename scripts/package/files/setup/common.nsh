; What the installer and the launcher share.
Target amd64-unicode
SetCompressor /SOLID lzma
RequestExecutionLevel user
ManifestDPIAware true
Name spotify-peer
!include LogicLib.nsh

; Runs a command of the program in $INSTDIR, without a console. Leaves its exit code in $0 and its output in $1.
!macro Try command
  nsExec::ExecToStack '"$INSTDIR\runtime\node.exe" "$INSTDIR\build\program\spotify-peer.js" ${command}'
  Pop $0
  ${If} $0 == error
    StrCpy $1 "Windows couldn't run $INSTDIR\runtime\node.exe. Run the setup file again."
  ${Else}
    Pop $1
    ; Node writes UTF-8, which nsExec has read in the local code page.
    System::Call 'kernel32::MultiByteToWideChar(i 65001, i 0, m r1, i -1, w .r1, i ${NSIS_MAX_STRLEN})'
  ${EndIf}
!macroend

; Like Try, but a failure shows its reason and ends this program.
!macro Run command
  !insertmacro Try "${command}"
  ${If} $0 != 0
    MessageBox MB_ICONSTOP|MB_SETFOREGROUND "spotify-peer ran into a problem.$\n$\n$1" /SD IDOK
    SetErrorLevel 1
    Quit
  ${EndIf}
!macroend
