package com.winemall.product.pos;

/// What the quantities of an update mean.
enum UpdateKind {
    /// Units that have come into the shop, or were sold at the POS if they are negative.
    DIFFERENCES,
    /// All units that were in the shop, including paid ones that had not left it yet.
    COUNT
}
