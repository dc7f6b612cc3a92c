@echo off
rem Starts the Tallystick CLI. JAVA_HOME selects the Java runtime, and JAVA_OPTS adds JVM options.
rem TALLYSTICK_CLASSPATH adds the jars of an application. lib\launch.sh explains the JVM options.
setlocal DisableDelayedExpansion
rem Otherwise a java.exe or findstr.exe in the current folder would be started.
set "NoDefaultCurrentDirectoryInExePath=1"
set "jars=%~dp0..\lib\*"
if defined TALLYSTICK_CLASSPATH set "jars=%jars%;%TALLYSTICK_CLASSPATH:"=%"

set "java=java.exe"
if defined JAVA_HOME set "java=%JAVA_HOME:"=%\bin\java.exe"
set "major="
rem This option starts no JVM. It prints, for example: openjdk full version "17.0.15+6"
for /f "tokens=2,4" %%a in ('call "%java%" -fullversion 2^>^&1') do (
    if "%%a"=="full" for /f "delims=.+-" %%m in ("%%~b") do set "major=%%m"
)
if not defined major goto noJava
if %major% LSS 17 goto oldJava

set "directory=ledger"
if defined TALLYSTICK_DIRECTORY set "directory=%TALLYSTICK_DIRECTORY:"=%"
set "subcommand="

rem The shell also splits arguments at an equals sign. The command shift does not change the list that Java gets.
:nextWord
if "%~1"=="" goto parsed
set "word=%~1"
shift
if "%word%"=="-d" goto directoryOption
if "%word%"=="--directory" goto directoryOption
if "%word%"=="-t" goto skipValue
if "%word%"=="--tenant" goto skipValue
if "%word:~0,1%"=="-" goto nextWord
if not defined subcommand set "subcommand=%word%"
if "%subcommand%"=="run" goto nextWord
goto parsed
:directoryOption
set "directory=%~1"
:skipValue
shift
goto nextWord
:parsed

set "collector=-XX:+UseSerialGC"
set | findstr /i /r /c:"^[A-Z_]*JAVA_[A-Z_]*OPT[A-Z]*=.*-XX:+Use[A-Z0-9]*GC" >nul && set "collector="

set "tuning=-XX:TieredStopAtLevel=1"
for %%c in (poll check-export) do if "%subcommand%"=="%%c" set "tuning=-XX:InlineSmallCode=400 -XX:FreqInlineSize=100"
if not "%subcommand%"=="run" goto start

set "tuning=-XX:MaxInlineLevel=3 -XX:FreqInlineSize=70 -XX:InlineSmallCode=500 -XX:LoopOptsCount=5 -XX:LoopUnrollLimit=0"
set "tuning=%tuning% -Xms64m -XX:MaxRAMPercentage=40 -XX:-CrashOnOutOfMemoryError -Dio.netty.jfr.enabled=false"
if defined collector set "collector=-XX:+UseParallelGC -XX:GCTimeRatio=19"
if "%TALLYSTICK_TENANTS%"=="true" set "collector="
type "%directory%\tallystick.properties" 2>nul | findstr /r /c:"^tenants.*[=: ]true" >nul && set "collector="

:start
rem Java reads its arguments in the system's code page, but variables as Unicode.
set TALLYSTICK_ARGUMENTS=%*
"%java%" %tuning% %collector% -XX:+DisplayVMOutputToStderr -Xlog:disable -Xlog:all=warning:stderr ^
    --enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow ^
    %JAVA_OPTS% -XX:-ExitOnOutOfMemoryError -cp "%jars%" org.tallystick.cli.TallystickCli %*
exit /b %ERRORLEVEL%

:noJava
echo tallystick: cannot run "%java%"; install Java 17 or later, and put it on the path or set JAVA_HOME 1>&2
exit /b 1

:oldJava
echo tallystick: "%java%" is too old; install Java 17 or later, and put it on the path or set JAVA_HOME 1>&2
exit /b 1
