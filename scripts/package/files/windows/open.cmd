@echo off
rem Starts spotify-peer in the background if it isn't running, and opens it in your browser.
if not exist "%~dp0runtime\node.exe" (
  echo Extract the whole zip file first, then open this file in the extracted folder.
  pause
  exit /b 1
)
call "%~dp0spotify-peer.cmd" open
rem Keep the window open so that an error can be read.
if errorlevel 1 pause
