import module java.base;

/// Checks the log of an event's admissions line by line, that those who came first were admitted
/// first, and, if there is one, that a receipt is signed by the shop and agrees with the log.
///
///     java VerifyAdmissions.java <event> <admissions> [<receipt> <receipt keys>]
///
/// The log and the keys are files, as they were downloaded.
void main(String[] arguments) throws Exception {
    var event = arguments[0];
    var lines = Files.readAllLines(Path.of(arguments[1]));
    var previous = sha256(event);
    long number = 0;
    var arrived = Instant.MIN;
    var person = "";
    for (int i = 0; i < lines.size(); i++) {
        var line = lines.get(i);
        require(previous.equals(field(line, "previous")), "line " + (i + 1) + " does not follow");
        previous = sha256(line);
        if (i < lines.size() - 1) {
            var next = Instant.parse(field(line, "arrivedAt"));
            require(number < number(line), "line " + (i + 1) + " has no higher number");
            require(!next.isBefore(arrived), "line " + (i + 1) + " came before the one above it");
            require(
                    next.isAfter(arrived) || person.compareTo(field(line, "person")) < 0,
                    "line " + (i + 1) + " came with the one above it, and has a lower hash");
            person = field(line, "person");
            number = number(line);
            arrived = next;
        }
    }
    require(field(lines.getLast(), "admitted").equals("" + (lines.size() - 1)), "lines are missing");
    if (arguments.length == 2) {
        IO.println((lines.size() - 1) + " admitted");
        return;
    }

    var receipt = arguments[2].split("\\.");
    require(isSigned(receipt, Files.readString(Path.of(arguments[3]))), "the receipt is not signed");
    var claims = new String(decode(receipt[1]));
    require(event.equals(field(claims, "pool")), "the receipt is of another event");
    var mine = field(claims, "number");
    var line =
            lines.stream()
                    .filter(it -> mine.equals(field(it, "number")))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no admission has the number " + mine));
    require(
            sha256(event + ":" + field(claims, "sub")).equals(field(line, "person")),
            "another admission has the number " + mine);
    require(
            field(claims, "arrivedAt").equals(field(line, "arrivedAt")),
            "the receipt has another time");
    IO.println((lines.size() - 1) + " admitted; the receipt is number " + mine);
}

/// ES256: ECDSA on P-256 over `header.claims`.
boolean isSigned(String[] receipt, String keys) throws Exception {
    var curve = AlgorithmParameters.getInstance("EC");
    curve.init(new ECGenParameterSpec("secp256r1"));
    var kid = field(new String(decode(receipt[0])), "kid");
    var key = Stream.of(keys.split("}")).filter(it -> kid.equals(field(it, "kid"))).findFirst();
    var point = new ECPoint(number(key.orElseThrow(), "x"), number(key.orElseThrow(), "y"));
    var signature = java.security.Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initVerify(
            KeyFactory.getInstance("EC")
                    .generatePublic(
                            new ECPublicKeySpec(
                                    point, curve.getParameterSpec(ECParameterSpec.class))));
    signature.update((receipt[0] + "." + receipt[1]).getBytes());
    return signature.verify(decode(receipt[2]));
}

long number(String line) {
    return Long.parseLong(field(line, "number"));
}

BigInteger number(String json, String name) {
    return new BigInteger(1, decode(field(json, name)));
}

byte[] decode(String base64) {
    return Base64.getUrlDecoder().decode(base64);
}

String sha256(String text) throws Exception {
    var hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(hash);
}

/// A field of flat JSON; empty if there is none.
String field(String json, String name) {
    var field = Pattern.compile("\"" + name + "\":\"?([^\",}]*)").matcher(json);
    return field.find() ? field.group(1) : "";
}

void require(boolean holds, String otherwise) {
    if (!holds) {
        throw new IllegalStateException(otherwise);
    }
}
