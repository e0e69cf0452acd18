package com.winemall.user.account;

import com.winemall.contracts.Language;
import com.winemall.tokens.Role;
import com.winemall.user.consent.MarketingConsentService;
import com.winemall.user.email.ClaimAccountHandler;
import com.winemall.user.email.ConfirmEmailHandler;
import com.winemall.user.member.MarketingChoice;
import com.winemall.user.member.EmailAddress;
import com.winemall.user.member.EmailTakenException;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberRepository;
import com.winemall.user.member.NewMember;
import com.winemall.user.member.RegisterMembersHandler;
import com.winemall.user.password.PasswordHasher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Adds a member who logs in at a provider, or a guest. The age is checked as for all others.
@Component
@Transactional
public class SignUpWithoutPasswordHandler {

    private final MemberRepository members;
    private final RegisterMembersHandler registerMembers;
    private final ConfirmEmailHandler confirmEmail;
    private final ClaimAccountHandler claimAccount;
    private final MarketingConsentService consents;
    private final PasswordHasher passwords;
    private final ProofOfWorkService proofs;

    SignUpWithoutPasswordHandler(
            MemberRepository members,
            RegisterMembersHandler registerMembers,
            ConfirmEmailHandler confirmEmail,
            ClaimAccountHandler claimAccount,
            MarketingConsentService consents,
            PasswordHasher passwords,
            ProofOfWorkService proofs) {
        this.members = members;
        this.registerMembers = registerMembers;
        this.confirmEmail = confirmEmail;
        this.claimAccount = claimAccount;
        this.consents = consents;
        this.passwords = passwords;
        this.proofs = proofs;
    }

    /// An address that the provider has confirmed claims the imported account that has it, as the
    /// link in a mail would.
    ///
    /// @param confirmed false if the address must be confirmed by email
    /// @param marketing true if the person consents; false leaves an imported consent as it is
    /// @throws EmailTakenException if another member has the address, or has confirmed the same
    ///   mailbox
    public Member handle(
            EmailAddress email,
            boolean confirmed,
            String name,
            Language language,
            boolean marketing) {
        var member = members.findLockedByEmailKey(email.key()).orElse(null);
        if (member == null) {
            member = register(email, confirmed, name, language);
        } else if (member.isUnclaimed() && confirmed) {
            claimAccount.claim(member, name, language);
        } else {
            throw new EmailTakenException(member);
        }
        if (marketing) {
            consents.decide(member, true, MarketingChoice.Source.SIGN_UP);
        }
        return member;
    }

    /// Never returns an existing account, because the caller has only typed the address.
    ///
    /// @throws EmailTakenException if any account has the address
    public Member handle(GuestSignUp guest) {
        var email = new EmailAddress(guest.email());
        proofs.require(email, guest.proof()).ifPresent(proofs::spend);
        var member = registerMembers.addGuest(newMember(email, guest.name(), guest.locale()));
        consents.decide(
                member, Boolean.TRUE.equals(guest.marketing()), MarketingChoice.Source.SIGN_UP);
        confirmEmail.request(member, email);
        return member;
    }

    private NewMember newMember(EmailAddress email, String name, Language language) {
        return new NewMember(email, name, passwords.none(), language, Role.CUSTOMER, false);
    }

    private Member register(EmailAddress email, boolean confirmed, String name, Language language) {
        var member = registerMembers.handle(newMember(email, name, language));
        if (confirmed) {
            confirmEmail.confirm(member, email);
        } else {
            confirmEmail.request(member, email);
        }
        return member;
    }
}
