spring:
  application.name: order-service
  flyway.locations: ["classpath:db/starter", "classpath:db/first-come", "classpath:${winemall.migrations-directory:db/migration}"]
  data.redis:
    port: 16379
    connect-timeout: 2s
    # For the probe of the connection. Commands wait longer (ADR 80).
    timeout: 1s
server.port: 8083
# It would warn for each invoice that it ignores the font's variants of letters.
logging.level.org.apache.fontbox.ttf.CmapSubtable: error
winemall:
  database: orders
  tracking.carriers:
    cj:
      names: [CJ대한통운, 대한통운, CJ, CJ Logistics]
      country: KR
      url: https://trace.cjlogistics.com/next/tracking.html?wblNo={number}
    korea-post:
      names: [우체국택배, 우체국, Korea Post]
      country: KR
      url: https://service.epost.go.kr/trace.RetrieveDomRigiTraceList.comm?sid1={number}
    hanjin:
      names: [한진택배, 한진, Hanjin]
      country: KR
      url: https://www.hanjin.com/kor/CMS/DeliveryMgr/WaybillResult.do?mCode=MN038&schLang=KR&wblnumText2={number}
    lotte:
      names: [롯데택배, 롯데, Lotte]
      country: KR
      url: https://www.lotteglogis.com/home/reservation/tracking/linkView?InvNo={number}
    logen:
      names: [로젠택배, 로젠, Logen]
      country: KR
      url: https://www.ilogen.com/web/personal/trace/{number}
    colissimo:
      names: [Colissimo, La Poste]
      country: FR
      url: https://www.laposte.fr/outils/suivre-vos-envois?code={number}

resilience4j:
  # Payments that are being started. They leave half of the provider's calls to captures and refunds.
  bulkhead.instances.payments:
    max-concurrent-calls: 64
    max-wait-duration: 5s
  bulkhead.instances.payment-provider:
    max-concurrent-calls: 128
    max-wait-duration: 1s
  circuitbreaker.instances.payment-provider:
    sliding-window-size: 50
    minimum-number-of-calls: 20
    failure-rate-threshold: 50
    wait-duration-in-open-state: 1s
    permitted-number-of-calls-in-half-open-state: 5
    # The provider answered: a card was declined, for example.
    ignore-exceptions: org.springframework.web.client.HttpClientErrorException
