package com.winemall.local.bench;

import java.time.Duration;

/// Who comes to a sale, and when. Those who neither refresh their login nor type a password still
/// have a valid access token.
///
/// @param lead the time from planning the sale to its start. The pages arrive evenly, except in its
///   first 5 and its last 15 seconds.
/// @param refreshPercent the share whose access token has expired since their last visit
/// @param passwordPercent the share who log in with a password
public record Visitors(int pages, Duration lead, int refreshPercent, int passwordPercent) {

    /// Customers who have not been here for days, and follow a link in an email within one minute.
    public static Visitors returning(int pages) {
        return new Visitors(pages, Duration.ofSeconds(80), 95, 5);
    }

    /// The number of those who refresh their login, who are the first ones.
    int refreshing() {
        return pages * refreshPercent / 100;
    }

    /// @param number the zero-based visitor index
    Visit.Arrival arrivalOf(int number) {
        if (number < refreshing()) {
            return Visit.Arrival.REFRESHING;
        }
        return number < pages * (refreshPercent + passwordPercent) / 100
                ? Visit.Arrival.WITH_PASSWORD
                : Visit.Arrival.WITH_TOKEN;
    }
}
