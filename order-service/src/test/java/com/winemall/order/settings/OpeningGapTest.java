package com.winemall.order.settings;

import static com.winemall.order.settings.SectionName.AGE;
import static com.winemall.order.settings.SectionName.PICKUP;
import static com.winemall.order.settings.SectionName.PRIVACY;
import static com.winemall.order.settings.SectionName.REGION;
import static com.winemall.order.settings.SectionName.TERMS;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.law.AdultsOnly;
import com.winemall.settings.law.PrescribedNotice;
import com.winemall.settings.sections.AgeRule;
import com.winemall.settings.sections.LegalNotices;
import com.winemall.settings.sections.LegalNotices.LegalNotice;
import com.winemall.settings.sections.LegalText;
import com.winemall.settings.sections.LegalTexts;
import com.winemall.settings.sections.Merchant;
import com.winemall.settings.sections.ShopRegion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Currency;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpeningGapTest {

    private static final LegalText OWN = text("약관", "Our terms");
    private static final Set<SectionName> DECIDED = Set.of(REGION, PICKUP, TERMS, PRIVACY, AGE);
    private static final ShopSettings READY =
            InitialSettings.of(Map.of("winemall.shop.name", "Cave", "winemall.shop.country", "FR"))
                    .with(
                            new Merchant(
                                    "Cave SARL",
                                    null,
                                    "Beaune",
                                    "03 80",
                                    "a@cave.test",
                                    null,
                                    null))
                    .with(
                            notices(
                                    PrescribedNotice.LEGAL_GUARANTEE,
                                    PrescribedNotice.SALE_TO_MINORS))
                    .with(new LegalTexts(OWN, OWN));

    @Test
    void an_empty_shop_has_every_gap_but_lawful_days() {
        assertThat(OpeningGap.in(InitialSettings.of(Map.of()), Set.of(), false, false, true))
                .isEqualTo(EnumSet.complementOf(EnumSet.of(OpeningGap.WITHDRAWAL_DAYS)));
    }

    @Test
    void backups_that_exist_only_on_the_server_keep_the_shop_closed() {
        assertThat(OpeningGap.in(READY, DECIDED, true, true, true))
                .containsExactly(OpeningGap.OFF_SITE_BACKUP);
    }

    @Test
    void france_is_not_done_with_seven_days_for_a_withdrawal() {
        var france =
                new ShopRegion("FR", ZoneId.of("Europe/Paris"), Currency.getInstance("EUR"), 7);

        assertThat(OpeningGap.in(READY.with(france), DECIDED, true, true, false))
                .containsExactly(OpeningGap.WITHDRAWAL_DAYS);
    }

    @Test
    void a_shop_that_is_set_up_lacks_only_its_trial_order() {
        assertThat(OpeningGap.in(READY, DECIDED, true, false, false))
                .containsExactly(OpeningGap.TRIAL_ORDER);
        assertThat(OpeningGap.in(READY, DECIDED, true, true, false)).isEmpty();
    }

    @Test
    void publishing_a_template_in_either_language_is_not_enough() throws IOException {
        var templates = Path.of("../libs/settings/src/main/resources/legal");
        var terms = text("약관", Files.readString(templates.resolve("terms-template.en.txt")));
        var privacy = text(Files.readString(templates.resolve("privacy-template.ko.txt")), "Ours");

        assertThat(
                        OpeningGap.in(
                                READY.with(new LegalTexts(terms, privacy)),
                                DECIDED,
                                true,
                                true,
                                false))
                .containsExactly(OpeningGap.TERMS, OpeningGap.PRIVACY);
    }

    @ParameterizedTest
    @CsvSource({
        "'To [name, postal address and email address]:', true",
        "'Unter [Internetadresse Ihres Shops]/withdrawal', true",
        "'To Cave Roe, 1 rue du Port. See [Annex 1].', false"
    })
    void terms_are_unfinished_while_they_have_a_placeholder_of_the_template(
            String wording, boolean isGap) {
        var shop = READY.with(new LegalTexts(text("약관", wording), text("방침", "Ours")));

        assertThat(OpeningGap.in(shop, DECIDED, true, true, false))
                .isEqualTo(isGap ? Set.of(OpeningGap.TERMS) : Set.of());
    }

    @Test
    void only_selling_in_korea_without_an_age_check_needs_a_decision() {
        var decided = Set.of(REGION, PICKUP, TERMS, PRIVACY);
        var korean = InitialSettings.of(Map.of());
        var checking = korean.with(new AgeRule(AdultsOnly.ORDER));

        assertThat(OpeningGap.in(korean, decided, true, true, false))
                .contains(OpeningGap.AGE_CHECK);
        assertThat(OpeningGap.in(korean, DECIDED, true, true, false))
                .doesNotContain(OpeningGap.AGE_CHECK);
        assertThat(OpeningGap.in(checking, decided, true, true, false))
                .doesNotContain(OpeningGap.AGE_CHECK);
        assertThat(OpeningGap.in(READY, decided, true, true, false)).isEmpty();
    }

    @Test
    void each_notice_of_the_shops_country_is_needed() {
        var shop =
                READY.with(
                        notices(PrescribedNotice.LEGAL_GUARANTEE, PrescribedNotice.HEALTH_WARNING));

        assertThat(OpeningGap.in(shop, DECIDED, true, true, false))
                .containsExactly(OpeningGap.NOTICES);
    }

    private static LegalNotices notices(PrescribedNotice... kinds) {
        return new LegalNotices(
                Stream.of(kinds)
                        .map(it -> new LegalNotice(it, LocalizedText.of("a.png")))
                        .toList());
    }

    private static LegalText text(String ko, String en) {
        return new LegalText("2026-12-27.1", List.of(), LocalizedText.of(en, ko));
    }
}
