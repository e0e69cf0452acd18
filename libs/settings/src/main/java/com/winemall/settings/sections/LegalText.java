package com.winemall.settings.sections;

import com.winemall.contracts.LocalizedText;
import java.util.List;

/// The terms of sale or privacy policy. Published versions are immutable.
///
/// @param version the publication date and a sequence number, such as `2026-12-20.1`. On the day of
///   a data loss, the time is appended: `2026-12-20.1-143005`
/// @param earlierVersions the versions previously published in the console, newest first
/// @param text the text in each language
public record LegalText(String version, List<String> earlierVersions, LocalizedText text) {}
