@echo off
rem Runs spotify-peer with the Node that comes with it.
"%~dp0runtime\node.exe" "%~dp0build\program\spotify-peer.js" %*
exit /b %errorlevel%
