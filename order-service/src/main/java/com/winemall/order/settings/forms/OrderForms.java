package com.winemall.order.settings.forms;

import static com.winemall.order.settings.forms.FormValues.NOT_ONE_LINE;
import static com.winemall.order.settings.forms.FormValues.ONE_LINE;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.payments.PaymentMethodForm;
import com.winemall.settings.payment.BankAccount;
import com.winemall.settings.sections.CustomerLimits;
import com.winemall.settings.sections.Invoicing;
import com.winemall.settings.sections.PaymentMethods;
import com.winemall.settings.sections.SectionBuilder;
import com.winemall.settings.sections.TimesToPay;
import com.winemall.settings.sections.Vat;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The request bodies of the sections on how orders are paid, limited, taxed and invoiced.
public final class OrderForms {

    private OrderForms() {}

    /// The payment method settings to save.
    ///
    /// @param offered the payment methods to offer
    /// @param onlineMethods the methods to offer through Stripe: `CARD` (with wallets), `PAYPAL`,
    ///   `KLARNA`, `IDEAL`, `BANCONTACT`, `EPS` or `TWINT`; omit to keep the current ones
    /// @param account the bank account for transfers; omit to keep the current one
    /// @param accountSuspended false to confirm an account that a data loss has suspended, which
    ///   needs step-up authentication. Another account also ends the suspension
    /// @param settings the section's single-value settings, by name
    public record PaymentMethodsForm(
            @NotNull @Size(min = 1) List<@NotNull @Valid PaymentMethodForm> offered,
            @Nullable @Size(min = 1, max = 20) List<@NotNull String> onlineMethods,
            @Nullable @Valid BankAccountForm account,
            @Nullable Boolean accountSuspended,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<PaymentMethods> {

        @Override
        public void fill(SectionBuilder<PaymentMethods> section, PaymentMethods before) {
            var methods = PaymentMethodForm.offered("value.offered", offered);
            var next = account == null ? before.account() : account.account();
            if (next == null
                    && methods.stream().anyMatch(it -> it.method() == PaymentMethod.TRANSFER)) {
                throw ProblemException.invalid("value.account", "is needed for transfers");
            }
            boolean isConfirmed =
                    Boolean.FALSE.equals(accountSuspended)
                            || !Objects.equals(next, before.account());
            section.set("offered", methods)
                    .set(
                            "onlineMethods",
                            onlineMethods == null
                                    ? before.onlineMethods()
                                    : OnlineMethodParser.parse(
                                            "value.onlineMethods", onlineMethods))
                    .set("account", next)
                    .set("accountSuspended", isConfirmed ? null : before.accountSuspended());
        }
    }

    /// The bank account that receives transfers.
    ///
    /// @param bank the bank name
    /// @param number the IBAN or account number
    /// @param holder the account holder's name
    record BankAccountForm(
            @NotBlank @Size(max = 100) @Pattern(regexp = ONE_LINE, message = NOT_ONE_LINE)
                    String bank,
            @NotBlank @Size(max = 100) @Pattern(regexp = ONE_LINE, message = NOT_ONE_LINE)
                    String number,
            @NotBlank @Size(max = 100) @Pattern(regexp = ONE_LINE, message = NOT_ONE_LINE)
                    String holder) {

        BankAccount account() {
            if (AccountNumberValidator.isInvalidIban(number)) {
                throw ProblemException.invalid(
                        "value.account.number", "must be a valid IBAN, with nothing after it");
            }
            return new BankAccount(bank.strip(), number.strip(), holder.strip());
        }
    }

    /// The payment windows to save.
    ///
    /// @param settings the section's single-value settings, by name
    public record TimesToPayForm(
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<TimesToPay> {}

    /// The limits on unpaid orders and backorders to save.
    ///
    /// @param settings the section's single-value settings, by name
    public record LimitsForm(@JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<CustomerLimits> {}

    /// The VAT settings to save.
    ///
    /// @param changes the rates with a start date; omit to keep the saved ones
    /// @param settings the section's single-value settings, by name
    public record VatForm(
            @Nullable @Size(max = VatRateChangeForm.COUNT_MAX)
                    List<@NotNull @Valid VatRateChangeForm> changes,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<Vat> {

        @Override
        public void fill(SectionBuilder<Vat> section, Vat before) {
            section.set(
                    "changes",
                    changes == null
                            ? VatRateChangeForm.savedChanges(
                                    "value.percent",
                                    section.build().percent(),
                                    before.percent(),
                                    before.changes())
                            : VatRateChangeForm.changes("value.changes", changes));
        }
    }

    /// The invoicing settings to save.
    ///
    /// @param closingText the text printed at the end of each invoice
    /// @param settings the section's single-value settings, by name
    public record InvoicingForm(
            @Nullable @Valid ShortText closingText,
            @JsonAnySetter @Schema(hidden = true) Map<String, JsonNode> settings)
            implements SectionForm<Invoicing> {

        @Override
        public void fill(SectionBuilder<Invoicing> section, Invoicing before) {
            section.set("closingText", closingText == null ? null : closingText.text());
        }
    }
}
