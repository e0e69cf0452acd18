package com.winemall.simulators.ses;

import com.winemall.simulators.web.SettingsChange;
import java.time.Clock;
import java.util.Map;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// `GetAccount` of Amazon SES v2, and the endpoint that changes the simulated account.
@RestController
class AccountController {

    private final AccountLimiter account;
    private final SettingsChange change;
    private final Clock clock;

    AccountController(AccountLimiter account, SettingsChange change, Clock clock) {
        this.account = account;
        this.change = change;
        this.clock = clock;
    }

    @GetMapping("/v2/email/account")
    Map<String, Object> get() {
        var settings = account.settings();
        return Map.of(
                "ProductionAccessEnabled",
                !settings.sandbox(),
                "SendingEnabled",
                true,
                "SendQuota",
                Map.of(
                        "Max24HourSend", (double) settings.dailyQuota(),
                        "MaxSendRate", settings.perSecond(),
                        "SentLast24Hours", (double) account.sentLast24Hours(clock.instant())));
    }

    @PutMapping("/account")
    AccountSettings change(@RequestBody Map<String, Object> fields) {
        return account.change(settings -> change.apply(settings, fields));
    }
}
