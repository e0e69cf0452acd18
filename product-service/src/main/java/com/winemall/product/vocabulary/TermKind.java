package com.winemall.product.vocabulary;

/// The [TermList]s that translate what the merchant enters, and to which the merchant can add.
public enum TermKind {
    COUNTRY("array[p.country]"),
    REGION("string_to_array(p.region, ',')"),
    GRAPE("p.grapes"),
    FOOD("p.pairings"),
    CRITIC("array(select score ->> 'critic' from jsonb_array_elements(p.scores) score)");

    private final String enteredSql;

    TermKind(String enteredSql) {
        this.enteredSql = enteredSql;
    }

    /// Returns an SQL expression for the names of this kind that the product `p` has. It is a
    /// `text[]`, whose elements may have blanks around them.
    public String enteredSql() {
        return enteredSql;
    }

    TermList builtIn() {
        return switch (this) {
            case COUNTRY -> TermList.COUNTRIES;
            case REGION -> TermList.REGIONS;
            case GRAPE -> TermList.GRAPES;
            case FOOD -> TermList.FOODS;
            case CRITIC -> TermList.CRITICS;
        };
    }
}
