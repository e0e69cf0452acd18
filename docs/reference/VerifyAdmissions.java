import module java.base;

/// Checks the log of a sale's admissions line by line: that those who came first were admitted
/// first, and that the lottery followed its secret. If there is a receipt, also checks that the
/// shop has signed it, and that the log agrees with each of its claims.
///
///     java VerifyAdmissions.java <sale> <admissions> [<receipt> <receipt keys>] [<lottery hash>]
///
/// The log and the keys are files, as they were downloaded. The hash is the one that the sale
/// showed before its start. The receipt of a lot is checked against `lots.ndjson`, which has to be
/// in the folder of the admissions.
void main(String[] arguments) throws Exception {
    var sale = arguments[0];
    var lines = Files.readAllLines(Path.of(arguments[1]));
    checkHashes(sale, lines);
    var admissions = lines.subList(0, lines.size() - 1);
    var end = lines.getLast();
    require(field(end, "admitted").equals("" + admissions.size()), "lines are missing");

    var secret = field(end, "lotterySecret");
    var lotteryHash = sha256(secret);
    require(lotteryHash.equals(field(end, "lotteryHash")), "the lottery's secret has another hash");
    require(
            arguments.length % 2 == 0 || lotteryHash.equals(arguments[arguments.length - 1]),
            "the lottery has another secret than was announced");
    checkOrder(admissions, secret);
    if (arguments.length < 4) {
        IO.println(
                admissions.size()
                        + " admitted; no lot or place of yours was checked, because no receipt was given");
        return;
    }

    var receipt = arguments[2].split("\\.");
    require(
            isSigned(receipt, Files.readString(Path.of(arguments[3]))),
            "the receipt is not signed");
    var claims = new String(decode(receipt[1]));
    require(sale.equals(field(claims, "pool")), "the receipt is of another sale");
    require(lotteryHash.equals(field(claims, "lotteryHash")), "the receipt has another lottery");
    if (!field(claims, "drawAt").isEmpty()) {
        var lots = Files.readAllLines(Path.of(arguments[1]).resolveSibling("lots.ndjson"));
        IO.println(
                admissions.size()
                        + " admitted; "
                        + checkLot(sale, claims, lots, admissions, secret));
        return;
    }
    checkClaims(sale, claims, admissions);
    IO.println(admissions.size() + " admitted; the receipt is number " + field(claims, "number"));
}

void checkHashes(String sale, List<String> lines) throws Exception {
    var previous = sha256(sale);
    for (int i = 0; i < lines.size(); i++) {
        require(
                previous.equals(field(lines.get(i), "previous")),
                "line " + (i + 1) + " does not follow");
        previous = sha256(lines.get(i));
    }
}

/// Each wine has its own waitlist. So the order holds among the admissions of each wine, and among
/// all that did not wait.
void checkOrder(List<String> admissions, String secret) throws Exception {
    long number = 0;
    Map<Object, String> lastOf = new HashMap<>();
    for (int i = 0; i < admissions.size(); i++) {
        var line = admissions.get(i);
        require(number < number(line), "line " + (i + 1) + " has no higher number");
        number = number(line);
        List<Object> groups = new ArrayList<>(units(line).keySet());
        if (field(line, "arrivedAt").equals(field(line, "admittedAt"))) {
            groups.add("at once");
        }
        for (var group : groups) {
            var above = lastOf.put(group, line);
            if (above != null) {
                checkFollows(above, line, "line " + (i + 1), secret);
            }
        }
    }
}

void checkFollows(String above, String line, String name, String secret) throws Exception {
    var before = Instant.parse(field(above, "arrivedAt"));
    var arrived = Instant.parse(field(line, "arrivedAt"));
    require(!arrived.isBefore(before), name + " came before the one above it");
    require(
            arrived.isAfter(before)
                    || isBetter(field(above, "person"), field(line, "person"), secret),
            name + " came with the one above it, and has a lower lot");
}

void checkClaims(String sale, String claims, List<String> admissions) throws Exception {
    var mine = field(claims, "number");
    var line =
            admissions.stream()
                    .filter(it -> mine.equals(field(it, "number")))
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalStateException("no admission has the number " + mine));
    require(
            sha256(sale + ":" + field(claims, "sub")).equals(field(line, "person")),
            "another admission has the number " + mine);
    require(units(claims).equals(units(line)), "the receipt has other units");
    for (var time : List.of("arrivedAt", "admittedAt")) {
        require(field(claims, time).equals(field(line, time)), "the receipt has another time");
    }
}

/// Checks that the lot is in the log, and that the draw gave no worse lot as many units instead.
///
/// @return what became of the lot
String checkLot(
        String sale, String claims, List<String> log, List<String> admissions, String secret)
        throws Exception {
    checkHashes(sale, log);
    require(field(log.getLast(), "lots").equals("" + (log.size() - 1)), "lots are missing");
    var person = sha256(sale + ":" + field(claims, "sub"));
    var lots = having(log, "drawAt", field(claims, "drawAt"));
    var own = having(lots, "person", person);
    require(own.size() == 1, "the lot is not in the log");
    require(
            units(own.getFirst()).equals(units(claims))
                    && field(own.getFirst(), "acceptsFewer").equals(field(claims, "acceptsFewer")),
            "the lot is not in the log as the receipt describes it; use your last receipt");
    var state = field(own.getFirst(), "state");
    require(!state.equals("LEFT"), "the lot was not drawn: the log says that you gave it up");

    var drawn = having(lots, "state", "DRAWN");
    int better = 0;
    for (var line : drawn) {
        better += isBetter(field(line, "person"), person, secret) ? 1 : 0;
    }
    if (!state.equals("DRAWN")) {
        // A sale can close in the middle of its draw, but the draw skips no lot.
        require(better == drawn.size(), "the lot was left out of its draw");
        return "the sale closed before the draw";
    }
    if (having(admissions, "person", person).isEmpty()) {
        var missing = units(claims);
        for (var line : having(admissions, "admittedAt", field(claims, "drawAt"))) {
            if (!isBetter(field(line, "person"), person, secret)) {
                missing.entrySet()
                        .removeIf(it -> units(line).getOrDefault(it.getKey(), 0) >= it.getValue());
            }
        }
        // One missing wine explains why a lot for all or nothing has lost.
        require(
                field(claims, "acceptsFewer").equals("true")
                        ? missing.equals(units(claims))
                        : !missing.isEmpty(),
                "a worse lot was admitted instead");
    }
    return "the lot was number " + (better + 1) + " of the " + drawn.size() + " in its draw";
}

boolean isBetter(String person, String other, String secret) throws Exception {
    return lot(person, secret).compareTo(lot(other, secret)) < 0;
}

String lot(String person, String secret) throws Exception {
    return sha256(secret + ":" + person);
}

List<String> having(List<String> lines, String name, String value) {
    return lines.stream().filter(line -> field(line, name).equals(value)).toList();
}

/// The units by the position of their wine, without the wines that have none.
Map<Integer, Integer> units(String json) {
    var items = Pattern.compile("\"items\":\\[([^]]*)").matcher(json);
    var numbers = (items.find() ? items.group(1) : field(json, "units")).split(",");
    Map<Integer, Integer> units = new HashMap<>();
    for (int i = 0; i < numbers.length; i++) {
        units.put(i, Integer.parseInt(numbers[i]));
    }
    units.values().removeIf(it -> it == 0);
    int sum = units.values().stream().mapToInt(it -> it).sum();
    require(field(json, "units").equals("" + sum), "the units of the wines do not add up");
    return units;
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
