@echo off
rem Runs Lograft from this source tree on Windows: builds what is missing, then runs the distribution's command.
rem It replaces nothing. After a change of the sources, stop the nodes and build again: mvnw.cmd -DskipTests package
setlocal EnableExtensions DisableDelayedExpansion

set "root=%~dp0"
set "version="
rem The first version element of the root pom.
for /f "usebackq tokens=2,3 delims=<>" %%A in ("%root%pom.xml") do if not defined version if "%%A"=="version" set "version=%%B"
set "distribution=%root%deploy\target\lograft-%version%"

rem A service is built when a command first needs it.
set "needs_connect="
set "needs_sql="
if "%~1"=="migrate" set "needs_connect=yes"
if "%~1"=="connect" if "%~2"=="worker" set "needs_connect=yes"
if "%~1"=="connect" if "%~2"=="plugin" if "%~3"=="install" set "needs_connect=yes"
if "%~1"=="sql" if not defined LOGRAFT_SQL_URL set "needs_sql=yes"
if not "%~1"=="sql" goto up
if "%~2"=="server" set "needs_sql=yes"
if "%~2"=="--url" set "needs_sql="
if "%~2"=="--help" set "needs_sql="
:up
if not "%~1"=="up" goto chosen
for %%A in (%*) do if /i "%%~A"=="connect" set "needs_connect=yes"
for %%A in (%*) do if /i "%%~A"=="sql" set "needs_sql=yes"
:chosen

if exist "%distribution%.built" goto services
rem The distribution takes every service that was ever built, so those must be current too.
if exist "%root%connect\target\service" set "needs_connect=yes"
if exist "%root%sql\target\service" set "needs_sql=yes"
set "modules=deploy"
if defined needs_connect set "modules=%modules%,connect"
if defined needs_sql set "modules=%modules%,sql"
set arguments=-Pnode -pl "%modules%"
call :maven %version%
if errorlevel 1 exit /b 1

:services
if defined needs_connect call :service connect
if defined needs_connect if errorlevel 1 exit /b 1
if defined needs_sql call :service sql
if defined needs_sql if errorlevel 1 exit /b 1

rem Hints that the command prints name what the user typed.
set "lograft_command=%~f0"
"%distribution%\bin\lograft.bat" %*
exit /b %ERRORLEVEL%

rem Builds a missing service and nothing else, because nodes may be running. It appears complete or not at all.
:service
if exist "%distribution%\services\%1\lib" exit /b 0
set arguments=-Pprebuilt -Pservice -pl %1
call :maven %1
if errorlevel 1 exit /b 1
set "next=%root%deploy\target\%1.next"
if exist "%next%" rmdir /s /q "%next%"
if exist "%distribution%\services\%1" rmdir /s /q "%distribution%\services\%1"
if not exist "%distribution%\services" mkdir "%distribution%\services"
xcopy /e /i /q "%root%%1\target\service" "%next%" >nul
if errorlevel 1 goto notinstalled
copy "%root%LICENSE" "%next%" >nul
move "%next%" "%distribution%\services\%1" >nul
if exist "%distribution%\services\%1\lib" exit /b 0
:notinstalled
echo lograft: cannot copy %1 into "%distribution%\services"; check the free space and the permissions. 1>&2
exit /b 1

:maven
echo lograft: building %1 ^(once^) 1>&2
pushd "%root%"
call mvnw.cmd -B -q -DskipTests %arguments% -am package 1>&2
set "status=%ERRORLEVEL%"
popd
if "%status%"=="0" exit /b 0
echo lograft: the build failed; the lines above say why. It needs a JDK of version 17 or newer, and the network on first use. 1>&2
exit /b 1
