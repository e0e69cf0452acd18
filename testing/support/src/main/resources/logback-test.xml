<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20} - %msg %kvp%n%ex{12}</pattern>
    </encoder>
  </appender>
  <appender name="UNDECLARED" class="com.winemall.test.UndeclaredProblems" />
  <logger name="com.winemall.starter.openapi.UndeclaredProblemLog" level="DEBUG">
    <appender-ref ref="UNDECLARED" />
  </logger>
  <logger name="com.winemall" level="INFO" />
  <!-- It warns for each invoice of a table in the font that is not needed. -->
  <logger name="org.apache.fontbox.ttf.CmapSubtable" level="ERROR" />
  <!-- FacturXValidator returns the warnings that apply to a document. -->
  <logger name="org.mustangproject.validator.ZUGFeRDValidator" level="ERROR" />
  <root level="WARN">
    <appender-ref ref="CONSOLE" />
  </root>
</configuration>
