package com.winemall.planted.nested.child;

import com.winemall.planted.nested.Cellar;

/// Part of a cycle with the parent package.
public record Vault(Cellar cellar) {}
