; Starts spotify-peer if necessary, and opens it in the browser.
!include common.nsh
OutFile "${LAUNCHER}"
Icon "${ICON}"
Caption spotify-peer

; Ending here means that no window appears, unless there is an error to show.
Function .onInit
  StrCpy $INSTDIR $EXEDIR
  !insertmacro Run open
  SetErrorLevel 0
  Quit
FunctionEnd

Section
SectionEnd
