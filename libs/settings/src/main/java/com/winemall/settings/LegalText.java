package com.winemall.settings;

import com.winemall.contracts.LocalizedText;
import java.util.List;

/// The terms of sale or the privacy policy. A published version never changes.
///
/// @param version the day of its publication and its number on that day, such as `2026-12-20.1`. On
///   the day of a data loss, the time of day follows: `2026-12-20.1-143005`.
/// @param earlierVersions those that were published in the console before, newest first
public record LegalText(String version, List<String> earlierVersions, LocalizedText text) {}
