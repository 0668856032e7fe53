<?xml version="1.0" encoding="UTF-8"?>
<!-- Replaces kv-node's configuration, which writes files. -->
<configuration>
    <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>

    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level %logger{24} %msg %kvp%n</pattern>
        </encoder>
    </appender>

    <logger name="outrigger.access" level="OFF"/>
    <logger name="outrigger.audit" level="OFF"/>
    <logger name="io.netty" level="WARN"/>

    <root level="INFO">
        <appender-ref ref="console"/>
    </root>
</configuration>
