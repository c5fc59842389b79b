@echo off
rem Starts the lograft command, or one node of a cluster (lograft server), on Windows: the same commands as bin/lograft.
rem
rem   JAVA_HOME          the Java to use (17 or newer); otherwise the one on the PATH
rem   LOGRAFT_HEAP_OPTS  replaces the default heap options, for example "-Xms1g -Xmx1g"
rem   LOGRAFT_JVM_OPTS   further JVM options; they override the defaults, including heap and collector
setlocal EnableExtensions DisableDelayedExpansion

for %%I in ("%~dp0..") do set "home=%%~fI"
if not defined lograft_command set "lograft_command=%~f0"

set "java=java.exe"
set "version="
if defined JAVA_HOME (
  set "java=%JAVA_HOME%\bin\java.exe"
) else (
  where java.exe >nul 2>nul || (
    echo lograft: no Java found on the PATH. Install a JDK of version 17 or newer, or set JAVA_HOME to one. 1>&2
    exit /b 1
  )
)
rem Paths may have parentheses, "Program Files (x86)" for one, which would end a block: no unquoted path stands within one.
if defined JAVA_HOME if not exist "%java%" goto nojava
rem Every JDK has its version in its file "release": reading that is much quicker than to start a JVM.
if defined JAVA_HOME if exist "%JAVA_HOME%\release" (
  for /f "usebackq tokens=2 delims==" %%V in (`findstr /b "JAVA_VERSION=" "%JAVA_HOME%\release"`) do set "version=%%~V"
)
if not defined version (
  for /f "tokens=3" %%V in ('call "%java%" -version 2^>^&1 ^| findstr /c:" version "') do if not defined version set "version=%%~V"
)
set "major=0"
for /f "delims=.-+ " %%M in ("%version%") do set "major=%%M"
if %major% LSS 17 goto oldjava

rem The first argument that is no option is the command.
set "command="
:scan
if "%~1"=="" goto scanned
set "argument=%~1"
if not "%argument:~0,1%"=="-" (
  set "command=%argument%"
  goto scanned
)
shift /1
goto scan
:scanned

if "%command%"=="dev" set "command=server"

rem A service has its own class path. Where it is missing, the command says so.
set "service="
if "%command%"=="migrate" set "service=connect"
if "%command%"=="sql" if "%~2"=="server" set "service=sql"
if "%service%"=="sql" set "command=service"
if not "%command%"=="connect" goto classpath
if "%~2"=="plugin" set "service=connect"
if "%~2"=="worker" set "service=connect"
if "%~2"=="worker" set "command=service"
:classpath
set "libraries=%home%\lib"
if defined service if exist "%home%\services\%service%\lib" set "libraries=%home%\services\%service%\lib"
set "classes=%libraries%\*"
rem The command line starts the service, which does not depend on it.
if defined service for %%J in ("%home%\lib\lograft-cli-*.jar") do set "classes=%classes%;%%~J"
if defined service for %%J in ("%home%\lib\picocli-*.jar") do set "classes=%classes%;%%~J"

set "collector=-XX:+UseSerialGC"
set "node_heap=-XX:MaxRAMPercentage=30 -XX:ErgoHeapSizeLimit=8g"
if "%command%"=="server" goto server
if "%command%"=="service" goto service
if "%command%"=="perf" goto perf
set "heap=-Xms32m -Xmx768m -Xmn20m"
set options=-XX:TieredStopAtLevel=1
set options=%options% -XX:-UsePerfData
set options=%options% -Dio.netty.processId=1
set options=%options% -Dio.netty.machineId=00:00:00:00:00:00:00:01
set options=%options% -Dlog4j.provider=org.apache.logging.log4j.simple.internal.SimpleProvider
set options=%options% -Dorg.apache.logging.log4j.simplelog.level=WARN
set options=%options% -Dio.netty.jfr.enabled=false
goto run

:service
set "heap=-Xms256m -Xmx512m"
if "%service%"=="sql" set "heap=-Xms256m -Xmx1g"
if not "%lograft_size%"=="small" set "heap=%node_heap%"
if not "%lograft_size%"=="small" set "collector="
set options=-XX:+ExitOnOutOfMemoryError
set options=%options% -Dlog4j2.configurationFile="%home%\conf\log4j2-service.xml"
if "%service%"=="sql" set options=%options% --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.util=ALL-UNNAMED
goto run

:perf
set "heap=-Xms256m -Xmx512m -Xmn128m"
set options=-Dlog4j.provider=org.apache.logging.log4j.simple.internal.SimpleProvider
set options=%options% -Dorg.apache.logging.log4j.simplelog.level=WARN
goto run

:server
set "heap=-Xms112m -Xmx256m -Xmn96m -XX:SurvivorRatio=3"
if not "%lograft_size%"=="small" set "heap=%node_heap%"
if not "%lograft_size%"=="small" set "collector=-XX:MaxGCPauseMillis=50"
set options=-XX:InitialRAMPercentage=0.25
set options=%options% -XX:G1PeriodicGCInterval=60000
set options=%options% -Djdk.nio.maxCachedBufferSize=1048576
set options=%options% -XX:+ExitOnOutOfMemoryError
set options=%options% -XX:+PerfDisableSharedMem
set options=%options% -XX:MaxInlineLevel=9
set options=%options% -XX:InlineSmallCode=1500
set options=%options% -XX:FreqInlineSize=150
set options=%options% -Dio.netty.leakDetection.level=disabled
set options=%options% -Dsun.net.inetaddr.ttl=3
set options=%options% -Dnetworkaddress.cache.ttl=3
set options=%options% -Dlog4j2.configurationFile="%home%\conf\log4j2-server.xml"
set options=%options% -Djava.util.logging.config.file="%home%\conf\logging.properties"

:run
rem Netty and protobuf use native code and sun.misc.Unsafe; from 24 on the JVM warns unless told that this is meant.
if %major% GEQ 24 set options=%options% --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
if "%command%"=="doctor" set "heap=%node_heap%"
if "%command%"=="doctor" set "collector="
rem The JVM refuses two collectors, and heap sizes that contradict each other.
rem Delayed expansion, because the variables may hold quotes and pipes.
setlocal EnableDelayedExpansion
set "own=- !JAVA_TOOL_OPTIONS! !JDK_JAVA_OPTIONS! !_JAVA_OPTIONS! !LOGRAFT_HEAP_OPTS! !LOGRAFT_JVM_OPTS!"
if not "!own:+UseG1GC=!"=="!own!" set "collector="
if not "!own:+UseZGC=!"=="!own!" set "collector="
if not "!own:+UseParallelGC=!"=="!own!" set "collector="
if not "!own:+UseShenandoahGC=!"=="!own!" set "collector="
if not "!own:+UseSerialGC=!"=="!own!" set "collector="
if not "!own:MaxGCPauseMillis=!"=="!own!" set "collector="
if not "!own:-Xms=!"=="!own!" set "heap=%node_heap%"
if not "!own:InitialHeapSize=!"=="!own!" set "heap=%node_heap%"
if not "!own:-Xmx=!"=="!own!" set "heap="
if not "!own:MaxHeapSize=!"=="!own!" set "heap="
if not "!own:MaxRAMPercentage=!"=="!own!" set "heap="
setlocal DisableDelayedExpansion
if defined LOGRAFT_HEAP_OPTS set "heap=%LOGRAFT_HEAP_OPTS%"

"%java%" -Xshare:auto %heap% %collector% %options% "-Dlograft.home=%home%" "-Dlograft.command=%lograft_command%" %LOGRAFT_JVM_OPTS% -cp "%classes%" io.lograft.cli.Lograft %*
exit /b %ERRORLEVEL%

:nojava
echo lograft: no Java at JAVA_HOME=%JAVA_HOME% (no bin\java.exe there). Set JAVA_HOME to a JDK of version 17 or newer, or unset it. 1>&2
exit /b 1

:oldjava
echo lograft: needs Java 17 or newer, but %java% is %version%. Install a newer one, or set JAVA_HOME to it. 1>&2
exit /b 1
