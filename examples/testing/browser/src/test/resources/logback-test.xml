<?xml version="1.0" encoding="UTF-8"?>
<!-- For nodes inside of a test: they write no files, and there is little to tell. -->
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

    <root level="WARN">
        <appender-ref ref="console"/>
    </root>
</configuration>
