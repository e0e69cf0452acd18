package com.winemall.wholeshop;

import org.junit.jupiter.api.Tag;

/// Kills components of a mall in which each service has its own process.
@Tag("nightly")
class KillIT extends KillsUnderLoad {}
