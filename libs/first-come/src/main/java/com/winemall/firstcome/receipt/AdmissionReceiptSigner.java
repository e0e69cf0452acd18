package com.winemall.firstcome.receipt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.FirstComeSettings;
import com.winemall.firstcome.pool.Lot;
import com.winemall.firstcome.postgres.LotteryRepository;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.SecretSetting;
import com.winemall.tokens.Es256;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.core.env.Environment;

/// Signed receipts (JWS, ES256) with which a customer can prove their admission or their lot in the
/// [AdmissionLog].
public class AdmissionReceiptSigner {

    private static final String PROPERTY = "winemall.first-come.receipt-key";
    private static final SecretSetting SETTING =
            new SecretSetting(
                    PROPERTY,
                    """
                    {"kty":"EC","crv":"P-256","kid":"local","d":"L08WcBnsr-5i5H80JYnZ8eag28PoeT_ffJ0D7x19egk","x":"NYPsD3HBdHkhfoXDV5KKwlkwrfyg1ETc4Zu-INEkg30","y":"pgkY5VerZyxFyKzS60jS5WekW_qV77MaYVqChDCMsHw"}\
                    """);
    private static final String ACTION =
            "Set it to a private JWK on the curve P-256 with a kid, the same for all instances";
    private static final JOSEObjectType OF_ADMISSION = new JOSEObjectType("place-receipt+jwt");
    private static final JOSEObjectType OF_LOT = new JOSEObjectType("lot-receipt+jwt");
    private static final JOSEObjectType OF_LIST = new JOSEObjectType("list-receipt+jwt");

    private final LotteryRepository lotteries;
    private final ECKey key;
    private final Es256.Signer admissionSigner;
    private final Es256.Signer lots;
    private final Es256.Signer lists;

    /// @throws InvalidSettingException if the key is missing or invalid, or if it is the published
    ///   key of the local mall and this is another installation
    AdmissionReceiptSigner(
            FirstComeSettings settings, LotteryRepository lotteries, Environment environment) {
        this.lotteries = lotteries;
        var text =
                new String(
                        SETTING.require(settings.receiptKey(), environment),
                        StandardCharsets.UTF_8);
        try {
            this.key = ECKey.parse(text);
            if (!key.getCurve().equals(Curve.P_256) || key.getKeyID() == null) {
                throw new InvalidSettingException(
                        PROPERTY, "is not on P-256 or has no kid", ACTION);
            }
            if (!key.isPrivate()) {
                throw notPrivate();
            }
            this.admissionSigner = signer(OF_ADMISSION, key);
            this.lots = signer(OF_LOT, key);
            this.lists = signer(OF_LIST, key);
        } catch (ParseException | JOSEException | IllegalArgumentException _) {
            throw notPrivate();
        }
    }

    private static InvalidSettingException notPrivate() {
        return new InvalidSettingException(PROPERTY, "is not a private key", ACTION);
    }

    /// @param lines all admissions that share one number
    public String receipt(List<Admission> lines) {
        var admission = lines.getFirst();
        var claims =
                new JWTClaimsSet.Builder()
                        .subject(admission.person().toString())
                        .claim("pool", admission.poolId().toString())
                        .claim("number", Objects.requireNonNull(admission.number()))
                        .claim("arrivedAt", admission.arrivedAt().toString())
                        .claim("admittedAt", Objects.toString(admission.admittedAt()))
                        .claim("lotteryHash", lotteries.hashOf(admission.poolId()));
        UnitFacts.of(lines).forEach(claims::claim);
        return admissionSigner.sign(claims.build());
    }

    /// The receipt does not reveal whether the lot is a good one.
    public String receipt(Lot lot) {
        var claims =
                new JWTClaimsSet.Builder()
                        .subject(lot.person().toString())
                        .claim("pool", lot.poolId().toString())
                        .claim("drawAt", lot.drawAt().toString())
                        .claim("lotteryHash", lotteries.hashOf(lot.poolId()));
        UnitFacts.of(lot).forEach(claims::claim);
        return lots.sign(claims.build());
    }

    /// Returns the receipt of a lot in a ballot, which is drawn without a pool.
    ///
    /// @param units the requested units for each item
    public String ballotReceipt(
            UUID ballot, UUID person, Instant drawAt, List<Integer> units, boolean acceptsFewer) {
        return lots.sign(
                new JWTClaimsSet.Builder()
                        .subject(person.toString())
                        .claim("pool", ballot.toString())
                        .claim("units", units.stream().mapToInt(Integer::intValue).sum())
                        .claim("items", units)
                        .claim("acceptsFewer", acceptsFewer)
                        .claim("drawAt", drawAt.toString())
                        .claim("lotteryHash", lotteries.hashOf(ballot))
                        .build());
    }

    /// Returns the shop's signed statement that a ballot has this list, and no other.
    ///
    /// @param listHash the hash of the list's last line, which depends on all lots and on the terms
    public String listReceipt(UUID ballot, String listHash) {
        return lists.sign(
                new JWTClaimsSet.Builder()
                        .claim("pool", ballot.toString())
                        .claim("listHash", listHash)
                        .build());
    }

    private static Es256.Signer signer(JOSEObjectType type, ECKey key) throws JOSEException {
        var header =
                new JWSHeader.Builder(JWSAlgorithm.ES256).type(type).keyID(key.getKeyID()).build();
        return new Es256.Signer(header, key.toPrivateKey());
    }

    /// The keys that verify receipts, as a JWK set.
    public Map<String, Object> publicKeys() {
        return new JWKSet(key.toPublicJWK()).toJSONObject();
    }
}
