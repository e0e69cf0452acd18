<!-- One logging system serves all services: their logging.* settings have no effect. -->
<included>
  <conversionRule conversionWord="service" class="com.winemall.allinone.ServiceNameConverter"/>
  <logger name="com.zaxxer.hikari" level="warn"/>
  <logger name="io.lettuce" level="error"/>
  <!-- It would warn for each invoice that it ignores the font's variants of letters. -->
  <logger name="org.apache.fontbox.ttf.CmapSubtable" level="error"/>
  <logger name="org.apache.kafka" level="warn"/>
  <logger name="org.flywaydb" level="warn"/>
  <logger name="org.hibernate" level="warn"/>
  <!-- Spring Cloud Gateway's own settings use @Valid in a way that the validator has deprecated. -->
  <logger name="org.hibernate.validator.internal.metadata.aggregated.CascadingMetaDataBuilder" level="error"/>
  <logger name="org.springframework.data" level="warn"/>
  <logger name="org.springframework.kafka" level="warn"/>
  <logger name="org.springframework.orm" level="warn"/>
  <logger name="reactor.netty" level="error"/>
</included>
