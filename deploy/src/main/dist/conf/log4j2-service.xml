<?xml version="1.0" encoding="UTF-8"?>
<!-- The log of a service, such as a Connect worker. -Dlograft.log.level=INFO shows more, including the plugins' configurations. -->
<Configuration status="WARN" shutdownHook="disable">
  <Appenders>
    <Console name="console" target="SYSTEM_OUT">
      <PatternLayout pattern="%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z'}{UTC} %-5p %X{connector.context}%c{1}: %enc{%m}{CRLF}%n%ex">
        <Replace regex="(?i)((?:password|secret|token)\s*=\s*)(?:&quot;[^&quot;]*&quot;|[^\s&amp;;]+)|(://[^/:\s]*:)[^/\s]+(?=@)" replacement="$1$2********"/>
      </PatternLayout>
    </Console>
  </Appenders>
  <Loggers>
    <!-- Rebalances, and connectors and tasks that start and stop. -->
    <Logger name="org.apache.kafka.connect.runtime.distributed.DistributedHerder" level="INFO"/>
    <!-- The SQL server's start, and that of each persistent query. Flink warns about routine events, and queries report their failures. -->
    <Logger name="io.lograft.sql" level="${sys:lograft.log.level:-INFO}"/>
    <Logger name="org.apache.flink" level="${sys:lograft.log.level:-ERROR}"/>
    <!-- A transaction that expired before it was committed: its records are lost. -->
    <Logger name="org.apache.flink.connector.kafka.sink.internal.KafkaCommitter" level="WARN"/>
    <!-- Warns whenever a client leaves in the middle of a response. -->
    <Logger name="org.eclipse.jetty.util.Blocker" level="ERROR"/>
    <Root level="${sys:lograft.log.level:-WARN}">
      <AppenderRef ref="console"/>
    </Root>
  </Loggers>
</Configuration>
