package com.winemall.planted.nested;

import com.winemall.planted.nested.child.Vault;

/// Part of a cycle with a subpackage.
public record Cellar(Vault vault) {}
