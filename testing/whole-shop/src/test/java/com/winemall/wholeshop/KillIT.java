package com.winemall.wholeshop;

import org.junit.jupiter.api.Tag;

/// Kills parts of a mall in which each service has its own process.
@Tag("nightly")
class KillIT extends KillsUnderLoad {}
