@echo off
rem Starts a development network of four nodes on this machine. All options: examples\devnet.cmd --help
rem Builds the CLI, which is quick if nothing has changed, and runs tallystick devnet.
setlocal DisableDelayedExpansion
set "NoDefaultCurrentDirectoryInExePath=1"
set "root=%~dp0.."
set "cli=%root%\ledger-core\server\cli"

echo Building the CLI. The first build downloads its libraries and takes a few minutes. 1>&2
rem Maven adds new versions of libraries, but leaves the old ones.
if exist "%cli%\target\lib" rmdir /s /q "%cli%\target\lib"
pushd "%root%"
call mvn -B -q -Dmaven.test.skip=true -pl ledger-core/server/cli -am package 1>&2
set "status=%ERRORLEVEL%"
popd
if not "%status%"=="0" goto failed

set "TALLYSTICK_CLASSPATH=%cli%\target\cli.jar;%cli%\target\lib\*;%TALLYSTICK_CLASSPATH%"
if "%TALLYSTICK_CLASSPATH:~-1%"==";" set "TALLYSTICK_CLASSPATH=%TALLYSTICK_CLASSPATH:~0,-1%"
call "%cli%\archive\src\files\bin\tallystick.cmd" devnet %*
exit /b %ERRORLEVEL%

:failed
echo The build failed. It needs a JDK, 17 or later, and Maven, 3.8 or later, and no devnet of this checkout may be running. 1>&2
exit /b 1
