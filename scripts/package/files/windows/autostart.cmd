@echo off
rem Makes spotify-peer start when you log in, and opens it in your browser.
call "%~dp0spotify-peer.cmd" service install && call "%~dp0spotify-peer.cmd" open
rem Keep the window open so that the result can be read.
pause
