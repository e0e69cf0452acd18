package com.winemall.notification.staff;

import com.winemall.contracts.order.SettingsChanged;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.notification.content.StaffEmail.SecurityNotice;
import com.winemall.notification.email.EmailListener;
import com.winemall.notification.email.EmailRetention;
import java.util.List;
import org.springframework.stereotype.Component;

/// Notifies the administrators that customers transfer to another bank account, or that the account
/// is suspended.
@Component
class BankAccountListener extends EmailListener<SettingsChanged> {

    private final AdministratorNoticeJob notices;

    BankAccountListener(AdministratorNoticeJob notices, EmailRetention retention) {
        super(Topics.ORDER_SETTINGS, "bank-account", retention);
        this.notices = notices;
    }

    @Override
    protected void handle(List<SettingsChanged> changes) {
        for (var change : changes) {
            var suspendedAt = change.bankAccountSuspendedAt();
            if (suspendedAt != null) {
                notices.add(
                        change.shop(),
                        new SecurityNotice(
                                SecurityChange.BANK_ACCOUNT_SUSPENDED,
                                List.of(),
                                List.of(),
                                "",
                                suspendedAt),
                        null);
            }
            var account = change.newBankAccount();
            if (account != null) {
                var lines = List.of(account.bank(), account.number(), account.holder());
                notices.add(
                        change.shop(),
                        new SecurityNotice(
                                SecurityChange.BANK_ACCOUNT_CHANGED,
                                lines,
                                List.of(),
                                account.savedBy(),
                                account.at()),
                        null);
            }
        }
    }
}
