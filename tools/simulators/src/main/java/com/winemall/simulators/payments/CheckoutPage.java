package com.winemall.simulators.payments;

import com.winemall.simulators.payments.CheckoutSession.State;
import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.Currency;
import java.util.Locale;
import java.util.Objects;
import org.springframework.web.util.HtmlUtils;

/// The payment page in Korean or English.
final class CheckoutPage {

    private static final Currency WON = Currency.getInstance("KRW");

    private static final Text KOREAN =
            new Text(
                    "ko",
                    "테스트 결제",
                    "주문",
                    "연습용 결제창입니다. 돈은 빠져나가지 않습니다.",
                    "결제하기",
                    "즉시 이체 (iDEAL)",
                    "이체가 완료되었습니다. 상점으로 돌아가거나 이 탭을 닫으세요.",
                    "카드 거절",
                    "결제하지 않고 돌아가기",
                    "이미 끝난 결제입니다.",
                    "상점으로 돌아가기");
    private static final Text ENGLISH =
            new Text(
                    "en",
                    "Test payment",
                    "Order",
                    "This is a simulation. You will not be charged.",
                    "Pay",
                    "Simulate iDEAL (charged immediately)",
                    "Your bank has sent the money. Return to the shop, or close this tab.",
                    "Simulate a declined card",
                    "Go back without paying",
                    "This payment session has ended.",
                    "Return to shop");

    private record Text(
            String language,
            String title,
            String order,
            String practice,
            String pay,
            String immediate,
            String charged,
            String decline,
            String leave,
            String ended,
            String back) {}

    private CheckoutPage() {}

    static String of(CheckoutSession session, Locale locale) {
        var text = locale.getLanguage().equals("ko") ? KOREAN : ENGLISH;
        boolean isOpen = session.state() == State.OPEN;
        return """
        <!doctype html>
        <html lang="%s">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width">
        <title>%s</title>
        <style>
          :root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
          main { max-width: 24rem; margin: 8vh auto; padding: 1rem }
          h1 { font-size: 1.25rem }
          .amount { font-size: 2.25rem; margin: 0 }
          .order { opacity: .75; overflow-wrap: anywhere }
          form { display: grid; gap: .75rem; margin: 2rem 0 }
          button { font: inherit; padding: .75rem; border: 1px solid; border-radius: .5rem;
            background: none; color: inherit; cursor: pointer }
          button:first-child { background: #1d4fa0; border-color: #1d4fa0; color: #fff }
          a { color: inherit }
        </style>
        <main>
          <h1>%s</h1>
          <p class="amount">%s</p>
          <p class="order">%s %s</p>
          <p>%s</p>
          %s
          <a href="%s">%s</a>
        </main>
        </html>
        """
                .formatted(
                        text.language,
                        text.title,
                        text.title,
                        amount(session, text),
                        text.order,
                        session.orderId(),
                        switch (session.state()) {
                            case OPEN -> text.practice;
                            case CHARGED -> text.charged;
                            case APPROVED, DECLINED -> text.ended;
                        },
                        isOpen ? choice(session.key(), text) : "",
                        HtmlUtils.htmlEscape(session.redirectUrl().toString()),
                        isOpen ? text.leave : text.back);
    }

    private static String amount(CheckoutSession session, Text text) {
        var currency = Objects.requireNonNullElse(session.currency(), WON);
        if (currency.equals(WON) && text.equals(KOREAN)) {
            return "%,d원".formatted(session.amount());
        }
        var format = NumberFormat.getCurrencyInstance(Locale.ENGLISH);
        format.setCurrency(currency);
        format.setMinimumFractionDigits(currency.getDefaultFractionDigits());
        return format.format(
                BigDecimal.valueOf(session.amount(), currency.getDefaultFractionDigits()));
    }

    private static String choice(String key, Text text) {
        return """
        <form method="post">
          <button formaction="%s/approval">%s</button>
          <button formaction="%s/immediate-payment">%s</button>
          <button formaction="%s/rejection">%s</button>
        </form>
        """
                .formatted(key, text.pay, key, text.immediate, key, text.decline);
    }
}
