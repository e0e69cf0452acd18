// Generated from docs/openapi.yaml: npm run --prefix pages schemas
export interface components {
    schemas: {
        Acceptance: {
            token: string;
        };
        AccountToLink: {
            email: string;
            password: string;
        };
        Action: {
            action: "REDRIVE" | "DISCARD";
            at: string;
            by: string;
            error?: string;
            reason?: string;
        };
        Address: {
            country: string;
            line1: string;
            line2?: string;
            phone: string;
            postalCode: string;
            recipient: string;
        };
        AddressChange: {
            address: components["schemas"]["NewAddress"];
            note?: string;
        };
        AddressQuery: {
            q: string;
        };
        AddressRules: {
            countries: string[];
            searchIn?: string;
            withoutPostalCode: string[];
        };
        AllocationTotals: {
            customers: number;
            free: number;
            given: number;
            granted: number;
            listed: number;
            paid: number;
            taken: number;
            wished: number;
        };
        AllocationView: {
            available?: number;
            endsAt: string;
            id: string;
            leftover: components["schemas"]["Leftover"];
            name: string;
            price?: number;
            productId: string;
            quantity: number;
            startsAt: string;
            status: "ALLOTTING" | "SHORT" | "SCHEDULED" | "OPEN" | "GRANTING" | "KEPT" | "RETURNING" | "CLOSED";
            totals?: components["schemas"]["AllocationTotals"];
        };
        Attempt: {
            at: string;
            lastSoldAt?: string;
            position?: number;
            result: "WAITING" | "LEFT" | "NOT_SERVED" | "SOLD_OUT" | "ALREADY_ENTERED" | "INELIGIBLE" | "EVENT_NOT_OPEN" | "EVENT_CLOSED";
        };
        AuditView: {
            database: components["schemas"]["Side"];
            drift: number;
            free: number;
            held: number;
            quantity: number;
            redis: components["schemas"]["Side"];
            sold: number;
            withdrawn: number;
        };
        Bottles: {
            productId: string;
            quantity: number;
        };
        CallOffView: {
            cancelled: number;
            finished: boolean;
            message: string;
            open: number;
            requestedAt: string;
            sent: string[];
            told: number;
        };
        Campaign: {
            closedAt?: string;
            createdAt: string;
            discount: components["schemas"]["Discount"];
            id: string;
            lotteryHash?: string;
            minimumSubtotal: number;
            name: string;
            quantity: number;
            remaining: number;
            validFrom?: string;
            validUntil: string;
            waiting: number;
        };
        Cancellation: {
            lines?: components["schemas"]["RequestedLine"][];
            message?: string;
            reason?: string;
        };
        ChangeEmail: {
            email: string;
            password?: string;
        };
        ChangedCell: {
            field: string;
            from?: string;
            to?: string;
        };
        ChangedProduct: {
            abv: number;
            advertised: boolean;
            available: number;
            bottleMl: number;
            country: string;
            description: string | null;
            descriptionKo: string | null;
            forSale: boolean;
            grapes: string[];
            id: string;
            localized: components["schemas"]["Localized"];
            lwin: string | null;
            name: string;
            nameKo: string | null;
            nonVintage: boolean;
            openOrders?: string[];
            packSize: number;
            photo: string | null;
            price: number;
            priceBefore: number | null;
            producer: string;
            producerKo: string | null;
            region: string;
            sku: string | null;
            type: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED";
            vintage: number | null;
            waiting: number;
        };
        Check: {
            detail: string;
            holds: boolean;
            name: string;
        };
        CheckedList: {
            rows: components["schemas"]["CheckedRow"][];
        };
        CheckedRow: {
            customerId?: string;
            email: string;
            fault?: "NO_ADDRESS" | "NO_MEMBER" | "NOT_CONFIRMED" | "REPEATED" | "NO_QUANTITY";
            name?: string;
            quantity?: number;
            row: number;
        };
        ClaimResponse: {
            couponCode?: string;
            outcome: "ASSIGNED" | "WAITING";
            position?: number;
        };
        CloseCampaign: {
            reason: string;
            revoke?: boolean;
        };
        Closure: {
            from: string;
            message: components["schemas"]["LocalizedText"];
            until: string;
        };
        ClosureMessage: {
            en: string;
            ko: string;
        };
        ClosureView: {
            closed: boolean;
            closure?: components["schemas"]["Closure"];
        };
        Code: {
            code: string;
        };
        Confirmation: {
            token: string;
        };
        Correction: {
            quantity: number;
            reason: string;
        };
        CreateCampaign: {
            discount: components["schemas"]["Discount"];
            minimumSubtotal?: number;
            name: string;
            quantity: number;
            validFrom?: string;
            validUntil: string;
        };
        Credentials: {
            code?: string;
            email: string;
            password: string;
        };
        CustomerClaim: {
            campaignId: string;
            name: string;
            orderId?: string;
            position?: number;
            validUntil: string;
        };
        DeadLetterPage: {
            content: components["schemas"]["DeadLetterView"][];
            page: components["schemas"]["Page"];
            unavailable: string[];
        };
        DeadLetterView: {
            actions: components["schemas"]["Action"][];
            at: string;
            attempts: number;
            consumer: string;
            error: string;
            id: string;
            key?: string;
            messageId?: string;
            payload?: string;
            service: string;
            status: "WAITING" | "REDRIVEN" | "DISCARDED";
            topic: string;
            type?: string;
        };
        Decision: {
            status: "OPEN" | "LOST" | "CLOSED";
        };
        DeliveryNotice: {
            deliveryId: string;
            productId: string;
            quantity: number;
        };
        Discard: {
            reason: string;
        };
        Discount: {
            max?: number;
            type: "AMOUNT" | "PERCENT";
            value: number;
        };
        EarlierAddress: {
            address: components["schemas"]["Address"];
            id: string;
            note?: string;
        };
        Enrolment: {
            qrCode: string;
            secret: string;
            uri: string;
        };
        EntryView: {
            drawAt?: string;
            number?: number;
            orderId?: string;
            outcome: "ADMITTED" | "WAITING" | "QUEUED" | "IN_LOTTERY";
            position?: number;
            receipt?: string;
            retryAfter?: number;
            ticket?: string;
        };
        EventChange: {
            arrivalsPerSecond?: number | null;
            endsAt?: string;
            name?: string;
            paymentWindow?: string | null;
            perCustomer?: number;
            price?: number | null;
            productId?: string;
            quantity?: number;
            safeguards?: components["schemas"]["Safeguards"] | null;
            startsAt?: string;
            tiers?: components["schemas"]["Tier"][] | null;
            waitingLine?: boolean;
        };
        EventView: {
            arrivalsPerSecond?: number;
            available?: number;
            calledOff?: string;
            endsAt: string;
            id: string;
            kind?: "RELEASE" | "ALLOCATION";
            lotteryHash?: string;
            missing?: number;
            name: string;
            now: string;
            paymentWindow?: string;
            perCustomer: number;
            price: number | null;
            productId: string;
            quantity: number;
            reason?: string;
            remaining: number;
            safeguards?: components["schemas"]["Safeguards"];
            startsAt: string;
            status: "SCHEDULED" | "OPEN" | "SOLD_OUT" | "PAUSED" | "CLOSED";
            tiers?: components["schemas"]["Tier"][];
            unpaid?: number;
            waiting: number;
            waitingLine: boolean;
        };
        Findings: {
            checks: components["schemas"]["Check"][];
            ranAt?: string;
        };
        Forgotten: {
            email: string;
        };
        FoundAddress: {
            landLot?: string;
            latin?: string;
            line1: string;
            postalCode: string;
        };
        FoundAddresses: {
            addresses: components["schemas"]["FoundAddress"][];
            total: number;
        };
        FoundCustomer: {
            email: string;
            id: string;
            name: string;
            phone: string;
            recipient: string;
        };
        FoundProducts: {
            content: components["schemas"]["Product"][];
            match?: "EXACT" | "NEAR" | "PARTIAL";
            page: components["schemas"]["Page"];
        };
        Fulfilment: {
            address?: components["schemas"]["Address"];
            note?: string;
            storeId?: string;
            type: "PICKUP" | "DELIVERY";
        };
        HandOver: {
            code: string;
            identityChecked: boolean;
        };
        Holder: {
            customerId: string;
            number: number;
            orderId: string;
            orderStatus: string;
            paymentDueAt?: string;
            quantity: number;
            since: string;
        };
        Identification: {
            token: string;
        };
        IdentificationWindow: {
            parameters: {
                [key: string]: string;
            };
        };
        Imported: {
            changed: number;
            created: number;
            rows: components["schemas"]["ImportedRow"][];
            unchanged: number;
        };
        ImportedParcel: {
            order: string;
            orderId?: string;
            orderStatus?: "PENDING" | "RESERVED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED";
            result: "SHIPPED" | "UNCHANGED" | "UNKNOWN_ORDER" | "AMBIGUOUS_ORDER" | "NO_NUMBER" | "DAMAGED_NUMBER" | "NO_CARRIER" | "TOO_MANY_PARCELS" | "SHIPPED_OTHERWISE" | "WITHDRAWN" | "WRONG_STATUS" | "ON_HOLD" | "PICKUP" | "ADDRESS_CHANGED";
            row: number;
            trackingNumber: string;
        };
        ImportedRow: {
            changes?: components["schemas"]["ChangedCell"][];
            id?: string;
            name: string;
            row: number;
            vintage?: number;
        };
        ImportedShipments: {
            rows: components["schemas"]["ImportedParcel"][];
            shipped: number;
        };
        Invitation: {
            email: string;
            role: "CUSTOMER" | "CELLAR" | "SUPPORT" | "ADMIN";
        };
        IssueCoupons: {
            quantity: number;
        };
        Leave: {
            password: string;
        };
        Leftover: {
            releaseId?: string;
            to: "SALE" | "RELEASE" | "STAFF";
        };
        LegalTextView: {
            text: components["schemas"]["Translations"];
            version: string;
            versions: string[];
        };
        Lift: {
            reason: string;
        };
        Line: {
            productId: string;
            quantity: number;
            shownPrice?: number;
        };
        LineView: {
            amount: number;
            discount: number;
            name?: string;
            productId: string;
            quantity: number;
            shownPrice?: number;
            unitPrice: number;
        };
        Listed: {
            amount: number;
            foundAt: string;
            id: string;
            kind: "UNKNOWN_HERE" | "MONEY_MISSING" | "MONEY_RETURNED" | "MONEY_LEFT" | "AMOUNT_DIFFERS" | "CURRENCY_DIFFERS";
            providerAmount: number;
            providerStatus: "NONE" | "AUTHORIZED" | "CAPTURED" | "RETURNED";
            status?: "AUTHORIZING" | "FAILED" | "AUTHORIZED" | "CAPTURING" | "CAPTURED" | "RETURNING" | "RETURNED";
        };
        ListedShare: {
            customerId: string;
            declined: boolean;
            email?: string;
            given: number;
            granted: number;
            name?: string;
            orders: components["schemas"]["ShareOrder"][];
            quantity: number;
            taken: number;
            wished: number;
        };
        Localized: {
            en: components["schemas"]["Names"];
            ko: components["schemas"]["Names"];
        };
        LocalizedText: {
            en: string;
            ko: string;
        };
        LogView: {
            actor?: string;
            at: string;
            attempt?: number;
            commandId?: string;
            direction?: "FORWARD" | "COMPENSATE";
            kind: "PLACED" | "COMMAND" | "RESENT" | "REPLY" | "STALE_REPLY" | "OVERDUE" | "OPERATOR" | "ORDER" | "OUTCOME";
            message?: components["schemas"]["Message"];
            messageType?: string;
            note?: string;
            reason?: "STOCK_OUT" | "COUPON_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED";
            state: "ORDER_PENDING" | "CHECK_COUPON" | "CHECK_STOCK" | "AWAIT_STOCK" | "APPLY_COUPON" | "ORDER_COMPLETED" | "COMMIT_STOCK" | "ORDER_PAID" | "ROLLBACK_COMMIT" | "ROLLBACK_COUPON" | "ROLLBACK_STOCK" | "ORDER_CANCELED";
            step?: string;
        };
        LoggedAction: {
            action: "ALLOTTED" | "LISTED" | "UNLISTED" | "OPENED" | "TAKEN" | "DECLINED" | "WISHED" | "REMINDED" | "ENDED" | "GRANTED" | "GIVEN" | "RETURNED";
            at: string;
            customerId?: string;
            number: number;
            orderId?: string;
            orderStatus?: "PENDING" | "RESERVED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED";
            quantity: number;
            staff?: string;
        };
        Login: {
            at: string;
            endedAt?: string;
            provider?: string;
        };
        LoginProvider: {
            id: string;
            name: string;
            nameKo: string;
        };
        Lookup: {
            emails?: string[];
            ids?: string[];
        };
        MailSummary: {
            attempts: number;
            cause: string;
            createdAt: string;
            id: string;
            kind: string;
            language?: string;
            lastError?: string;
            recipient?: string;
            sentAt?: string;
            status: "WAITING_FOR_ADDRESS" | "PENDING" | "SENDING" | "SENT" | "FAILED" | "IN_DOUBT" | "WITHDRAWN" | "SUPPRESSED" | "RECIPIENT_LEFT";
            subject?: string;
        };
        MailText: {
            text: string;
        };
        Message: unknown;
        MessageView: {
            message: components["schemas"]["Message"];
            messageId: string;
            messageType: string;
            topic: string;
        };
        Minute: {
            at: string;
            cancelled: number;
            notPaidInTime: number;
            outOfStock: number;
            paid: number;
        };
        MovementView: {
            at: string;
            id: number;
            kind: "INITIAL" | "RECEIVED" | "SOLD" | "RETURNED" | "CORRECTED";
            quantity: number;
            reason?: string;
            reference: string;
        };
        Names: {
            country: string;
            grapes: string[];
            region: string;
        };
        NewAddress: {
            country?: string;
            line1: string;
            line2?: string;
            phone: string;
            postalCode?: string;
            recipient: string;
        };
        NewCallOff: {
            message: string;
        };
        NewClosure: {
            from?: string;
            message: components["schemas"]["ClosureMessage"];
            until: string;
        };
        NewEntry: {
            quantity?: number;
        };
        NewEvent: {
            arrivalsPerSecond?: number;
            endsAt: string;
            kind?: "RELEASE" | "ALLOCATION";
            leftover?: components["schemas"]["Leftover"];
            name: string;
            paymentWindow?: string;
            perCustomer?: number;
            price?: number;
            productId: string;
            quantity: number;
            safeguards?: components["schemas"]["Safeguards"];
            startsAt: string;
            tiers?: components["schemas"]["Tier"][];
            waitingLine?: boolean;
        };
        NewFulfilment: {
            address?: components["schemas"]["NewAddress"];
            note?: string;
            storeId?: string;
            type: "PICKUP" | "DELIVERY";
        };
        NewGrant: {
            email: string;
            quantity: number;
        };
        NewOrder: {
            couponCode?: string;
            fulfilment?: components["schemas"]["NewFulfilment"];
            lines: components["schemas"]["Line"][];
            termsVersion?: string;
            whenOutOfStock?: "CANCEL" | "RESERVE";
        };
        NewProduct: {
            abv: number;
            adManagerEmail?: string;
            advertised?: boolean;
            bottleMl?: number;
            country: string;
            description?: string;
            descriptionKo?: string;
            grapes: string[];
            initialStock: number;
            lwin?: string;
            name: string;
            nameKo?: string;
            nonVintage?: boolean;
            packSize?: number;
            price: number;
            producer: string;
            producerKo?: string;
            region: string;
            reorderPoint?: number;
            reorderQuantity?: number;
            sku?: string;
            stockManagerEmail?: string;
            type: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED";
            vintage?: number;
        };
        NewRefund: {
            amount?: number;
            lines?: components["schemas"]["RequestedLine"][];
            message?: string;
            reason: string;
            restock: boolean;
        };
        NewShare: {
            email: string;
            quantity: number;
        };
        NewShipment: {
            carrier: string;
            moreTrackingNumbers?: string[];
            trackingNumber: string;
        };
        NewWish: {
            quantity: number;
        };
        Note: {
            reason?: string;
        };
        OfOrder: {
            amount: number;
            id: string;
            openedAt: string;
            orderId: string;
            reason: string;
            respondBy?: string;
            status: "OPEN" | "LOST" | "CLOSED";
        };
        Offered: {
            delivery: boolean;
            deliveryCost: number;
            deliveryFreeFrom?: number;
            pickup: boolean;
        };
        OfferedShare: {
            declined: boolean;
            quantity: number;
            removed: boolean;
        };
        Open: {
            sagas: number;
            state: "ORDER_PENDING" | "CHECK_COUPON" | "CHECK_STOCK" | "AWAIT_STOCK" | "APPLY_COUPON" | "ORDER_COMPLETED" | "COMMIT_STOCK" | "ORDER_PAID" | "ROLLBACK_COMMIT" | "ROLLBACK_COUPON" | "ROLLBACK_STOCK" | "ORDER_CANCELED";
            stuck: number;
        };
        OrderView: {
            addressChangedAt?: string;
            cancellationMessage?: string;
            cancellationNote?: string;
            couponCode?: string;
            customerId?: string;
            deliveryCost: number;
            discount: number;
            eventId?: string;
            fulfilment?: components["schemas"]["Fulfilment"];
            hold?: "TEST_PAYMENT" | "DISPUTE" | "CHARGEBACK" | "REVIEW";
            id: string;
            lines: components["schemas"]["LineView"][];
            packedAt?: string;
            paymentDueAt?: string;
            pickup?: components["schemas"]["PickupView"];
            pickupCode?: string;
            placedAt: string;
            placedBy?: string;
            position?: number;
            reason?: "STOCK_OUT" | "COUPON_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED";
            refunded?: boolean;
            shipment?: components["schemas"]["Shipment"];
            status: "PENDING" | "RESERVED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED";
            subtotal: number;
            termsVersion?: string;
            total: number;
            updatedAt: string;
        };
        OwnAllocation: {
            calledOff?: string;
            declined: boolean;
            endsAt: string;
            eventId: string;
            given: number;
            granted: number;
            name: string;
            orders: components["schemas"]["ShareOrder"][];
            price: number;
            productId: string;
            quantity: number;
            status: "OPEN" | "GRANTING" | "CLOSED";
            taken: number;
            wished: number;
        };
        OwnCoupon: {
            campaignId: string;
            code: string;
            discount: components["schemas"]["Discount"];
            minimumSubtotal: number;
            used: boolean;
            usedByOrder?: string;
            validFrom?: string;
            validUntil: string;
        };
        OwnWish: {
            granted?: number;
            orderId?: string;
            quantity: number;
        };
        Page: {
            number: number;
            size: number;
            totalElements: number;
            totalPages: number;
        };
        PageOfAllocationView: {
            content: components["schemas"]["AllocationView"][];
            page: components["schemas"]["Page"];
        };
        PageOfCampaign: {
            content: components["schemas"]["Campaign"][];
            page: components["schemas"]["Page"];
        };
        PageOfEventView: {
            content: components["schemas"]["EventView"][];
            page: components["schemas"]["Page"];
        };
        PageOfHolder: {
            content: components["schemas"]["Holder"][];
            page: components["schemas"]["Page"];
        };
        PageOfListed: {
            content: components["schemas"]["Listed"][];
            page: components["schemas"]["Page"];
        };
        PageOfLoggedAction: {
            content: components["schemas"]["LoggedAction"][];
            page: components["schemas"]["Page"];
        };
        PageOfMailSummary: {
            content: components["schemas"]["MailSummary"][];
            page: components["schemas"]["Page"];
        };
        PageOfMovementView: {
            content: components["schemas"]["MovementView"][];
            page: components["schemas"]["Page"];
        };
        PageOfOfOrder: {
            content: components["schemas"]["OfOrder"][];
            page: components["schemas"]["Page"];
        };
        PageOfOrderView: {
            content: components["schemas"]["OrderView"][];
            page: components["schemas"]["Page"];
        };
        PageOfOwnCoupon: {
            content: components["schemas"]["OwnCoupon"][];
            page: components["schemas"]["Page"];
        };
        PageOfPastEntry: {
            content: components["schemas"]["PastEntry"][];
            page: components["schemas"]["Page"];
        };
        PageOfRefund: {
            content: components["schemas"]["Refund"][];
            page: components["schemas"]["Page"];
        };
        PageOfReplenishment: {
            content: components["schemas"]["Replenishment"][];
            page: components["schemas"]["Page"];
        };
        PageOfRoleChange: {
            content: components["schemas"]["RoleChange"][];
            page: components["schemas"]["Page"];
        };
        PageOfSagaView: {
            content: components["schemas"]["SagaView"][];
            page: components["schemas"]["Page"];
        };
        PageOfStaffMember: {
            content: components["schemas"]["StaffMember"][];
            page: components["schemas"]["Page"];
        };
        PageOfSuppression: {
            content: components["schemas"]["Suppression"][];
            page: components["schemas"]["Page"];
        };
        PageOfWish: {
            content: components["schemas"]["Wish"][];
            page: components["schemas"]["Page"];
        };
        PageOfWithdrawal: {
            content: components["schemas"]["Withdrawal"][];
            page: components["schemas"]["Page"];
        };
        PaidOrders: {
            oldestPaidAt?: string;
            onHold: number;
            packed: number;
            ready: number;
            toPack: number;
        };
        Parcel: {
            trackingNumber: string;
            trackingUrl?: string;
        };
        Participation: {
            attempts: components["schemas"]["Attempt"][];
            calledOff?: string;
            endsAt: string;
            eventId: string;
            granted: number;
            isOver: boolean;
            name: string;
            opensAt: string;
            orders: components["schemas"]["OrderView"][];
            quantity: number;
            share?: components["schemas"]["OfferedShare"];
            wished: number;
        };
        Password: {
            password: string;
        };
        PasswordAndCode: {
            code: string;
            password: string;
        };
        PastEntry: {
            at: string;
            customerId: string;
            id: string;
            number?: number;
            orderId?: string;
            outcome: string;
        };
        PaymentRequest: {
            method: "CARD";
            token: string;
        };
        PaymentSession: {
            amount: number;
            parameters?: {
                [key: string]: string;
            };
            url: string;
        };
        Pending: {
            attempts: number;
            commandId: string;
            direction: "FORWARD" | "COMPENSATE";
            step: string;
        };
        PickupView: {
            collectBy: string;
            collectedAt?: string;
            handedOverBy?: string;
            storeId: string;
        };
        Place: {
            storeId?: string;
        };
        PoolAudit: {
            database: components["schemas"]["Side"];
            drift: number;
            poolId: string;
            quantity: number;
            redis: components["schemas"]["Side"];
        };
        PoolSecond: {
            at: string;
            counts: {
                [key: string]: number;
            };
        };
        PoolStatistics: {
            series: components["schemas"]["PoolSecond"][];
            totals: {
                [key: string]: number;
            };
        };
        PreviewView: {
            action: "RETRY" | "CANCEL" | "PAUSE" | "RESUME";
            orderId: string;
            paused: boolean;
            pendingCommand?: components["schemas"]["Pending"];
            reason?: "STOCK_OUT" | "COUPON_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED";
            sends: components["schemas"]["MessageView"][];
            state: "ORDER_PENDING" | "CHECK_COUPON" | "CHECK_STOCK" | "AWAIT_STOCK" | "APPLY_COUPON" | "ORDER_COMPLETED" | "COMMIT_STOCK" | "ORDER_PAID" | "ROLLBACK_COMMIT" | "ROLLBACK_COUPON" | "ROLLBACK_STOCK" | "ORDER_CANCELED";
            undoesThen: string[];
            version: number;
        };
        Problem: {
            code: string;
            detail?: string;
            errors?: {
                field?: string;
                message?: string;
            }[];
            instance?: string;
            status: number;
            title?: string;
            type?: string;
        };
        Product: {
            abv: number;
            advertised: boolean;
            available: number;
            bottleMl: number;
            country: string;
            description: string | null;
            descriptionKo: string | null;
            forSale: boolean;
            grapes: string[];
            id: string;
            localized: components["schemas"]["Localized"];
            lwin: string | null;
            name: string;
            nameKo: string | null;
            nonVintage: boolean;
            packSize: number;
            photo: string | null;
            price: number;
            priceBefore: number | null;
            producer: string;
            producerKo: string | null;
            region: string;
            sku: string | null;
            type: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED";
            vintage: number | null;
            waiting: number;
        };
        ProductChange: {
            abv?: number;
            adManagerEmail?: string | null;
            advertised?: boolean;
            bottleMl?: number;
            country?: string;
            description?: string | null;
            descriptionKo?: string | null;
            forSale?: boolean;
            grapes?: string[];
            lwin?: string | null;
            name?: string;
            nameKo?: string | null;
            nonVintage?: boolean;
            packSize?: number;
            price?: number;
            producer?: string;
            producerKo?: string | null;
            region?: string;
            reorderPoint?: number | null;
            reorderQuantity?: number | null;
            sku?: string | null;
            stockManagerEmail?: string | null;
            type?: "RED" | "WHITE" | "ROSE" | "SPARKLING" | "DESSERT" | "FORTIFIED";
            vintage?: number | null;
        };
        Profile: {
            adult: boolean;
            createdAt: string;
            email: string;
            emailConfirmed: boolean;
            grade: "STANDARD" | "VIP";
            id: string;
            locale: "ko" | "en";
            name: string;
            passwordless?: boolean;
            role: "CUSTOMER" | "CELLAR" | "SUPPORT" | "ADMIN";
        };
        ProviderCode: {
            code: string;
            state: string;
        };
        ProviderLink: {
            linkedAt: string;
            provider: string;
            subject: string;
        };
        ProviderLogin: {
            email?: string;
            name?: string;
            outcome: "LOGGED_IN" | "ADDRESS_KNOWN" | "UNKNOWN";
        };
        ProviderPage: {
            url: string;
        };
        ProviderSignUp: {
            email: string;
            locale: "ko" | "en";
            name: string;
        };
        Reason: {
            message?: string;
            reason: string;
        };
        Receipt: {
            receipt: string;
        };
        Recipients: {
            addresses: string[];
        };
        RecoveryCodes: {
            recoveryCodes: string[];
        };
        RefreshToken: {
            refreshToken: string;
        };
        Refund: {
            amount: number;
            attempt: number;
            dueAt?: string;
            error?: string;
            id: string;
            orderId: string;
            requestedAt: string;
            settledBy?: string;
            settlement?: string;
            since: string;
            state: "REQUESTED" | "ACCEPTED" | "HELD" | "FAILED" | "REFUNDED" | "SETTLED" | "CHARGED_BACK";
        };
        RefundLine: {
            name?: string;
            productId: string;
            quantity: number;
        };
        RefundView: {
            amount: number;
            id: string;
            lines: components["schemas"]["RefundLine"][];
            message?: string;
            reason?: string;
            refundedAt?: string;
            requestedAt: string;
            settlement?: string;
            state: "REQUESTED" | "ACCEPTED" | "HELD" | "FAILED" | "REFUNDED" | "SETTLED" | "CHARGED_BACK";
            status: "PENDING" | "REFUNDED";
        };
        Replenishment: {
            attempts: number;
            createdAt: string;
            id: string;
            lastError?: string;
            productId: string;
            quantity: number;
            status: "OPEN" | "ORDERED" | "FULFILLED" | "FAILED";
            updatedAt: string;
        };
        RequestedLine: {
            productId: string;
            quantity: number;
        };
        Reset: {
            password: string;
            token: string;
        };
        RestockSubscription: {
            subscribed: boolean;
        };
        ReviewGroup: {
            orders: components["schemas"]["ReviewedOrder"][];
            shared: ("MAILBOX" | "PHONE" | "ADDRESS" | "CARD")[];
        };
        ReviewedOrder: {
            address?: components["schemas"]["Address"];
            clearedBy?: string;
            customerId: string;
            email?: string;
            held: boolean;
            id: string;
            name?: string;
            quantity: number;
            status: "PENDING" | "RESERVED" | "NOTPAYED" | "PAYING" | "PREPARING" | "SHIPPING" | "DELIVERED" | "READY" | "COLLECTED" | "STOCK_OUT" | "TIMEOUT" | "CANCELLED";
        };
        RoleChange: {
            at: string;
            changedBy: string;
            changedByEmail?: string;
            email?: string;
            from: "CUSTOMER" | "CELLAR" | "SUPPORT" | "ADMIN";
            id: string;
            memberId: string;
            to: "CUSTOMER" | "CELLAR" | "SUPPORT" | "ADMIN";
        };
        Safeguards: {
            boughtBefore?: boolean;
            confirmedBefore?: string;
            lotteryWindow?: string;
            reviewed?: boolean;
        };
        SagaLine: {
            left?: number;
            name?: string;
            productId: string;
            quantity: number;
        };
        SagaSummary: {
            minutes: components["schemas"]["Minute"][];
            open: components["schemas"]["Open"][];
        };
        SagaView: {
            couponProblem?: "UNKNOWN" | "NOT_YOURS" | "USED" | "EXPIRED" | "NOT_YET_VALID" | "BELOW_MINIMUM";
            createdAt: string;
            customerId: string;
            definitionVersion: number;
            dueAt?: string;
            lines: components["schemas"]["SagaLine"][];
            log?: components["schemas"]["LogView"][];
            orderId: string;
            paused: boolean;
            pendingCommand?: components["schemas"]["Pending"];
            reason?: "STOCK_OUT" | "COUPON_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED";
            shortages?: components["schemas"]["Shortage"][];
            since: string;
            state: "ORDER_PENDING" | "CHECK_COUPON" | "CHECK_STOCK" | "AWAIT_STOCK" | "APPLY_COUPON" | "ORDER_COMPLETED" | "COMMIT_STOCK" | "ORDER_PAID" | "ROLLBACK_COMMIT" | "ROLLBACK_COUPON" | "ROLLBACK_STOCK" | "ORDER_CANCELED";
            stuckReason?: string;
            updatedAt: string;
            version: number;
        };
        Sales: {
            orders: number;
            paid: number;
            returned: number;
        };
        Second: {
            at: string;
        } & {
            [key: string]: number;
        };
        Settlement: {
            settlement: string;
        };
        ShareOrder: {
            orderId: string;
            paid: boolean;
            quantity: number;
        };
        Shipment: {
            carrier: string;
            parcels: components["schemas"]["Parcel"][];
            trackingNumber: string;
        };
        ShopView: {
            address?: string;
            businessNumber?: string;
            country?: string;
            currency?: string;
            currencyDigits?: number;
            email?: string;
            mailOrderNumber?: string;
            name?: string;
            phone?: string;
            privacy?: string;
            representative?: string;
            terms?: string;
            trial?: boolean;
            withdrawalDays?: number;
        };
        Shortage: {
            available: number;
            name?: string;
            productId: string;
            requested: number;
        };
        Side: {
            epoch: number;
            free: number;
            held: number;
            sold: number;
            underWay: number;
            waiting: number;
            withdrawn: number;
        };
        SignUp: {
            email: string;
            locale?: "ko" | "en";
            name: string;
            password: string;
            proof?: string;
        };
        StaffMember: {
            email: string;
            id: string;
            name: string;
            role: "CUSTOMER" | "CELLAR" | "SUPPORT" | "ADMIN";
            status: "INVITED" | "ACTIVE";
        };
        Start: {
            termsVersion?: string;
        };
        State: {
            on: boolean;
        };
        StatisticsView: {
            series: components["schemas"]["Second"][];
        } & {
            [key: string]: number;
        };
        StockReceipt: {
            eventId?: string;
            quantity: number;
            reference: string;
        };
        StockView: {
            allotted: number;
            available: number;
            drift: number;
            held: number;
            movementsTotal: number;
            onHand: number;
            productId: string;
            waiting: number;
        };
        Store: {
            address: components["schemas"]["LocalizedText"];
            hours: components["schemas"]["LocalizedText"];
            id: string;
            licence: string;
            name: components["schemas"]["LocalizedText"];
        };
        SubscribedProduct: {
            productId: string;
        };
        SuggestedList: {
            rows: components["schemas"]["SuggestedShare"][];
            rule: string;
        };
        SuggestedShare: {
            email: string;
            name: string;
            quantity: number;
            spent: number;
        };
        Suggestions: {
            terms: components["schemas"]["Term"][];
            wines: components["schemas"]["Product"][];
        };
        Suppression: {
            address: string;
            cause: "BOUNCE" | "COMPLAINT";
            detail: string;
            id: string;
            liftedAt?: string;
            liftedBy?: string;
            liftedReason?: string;
            notificationId?: string;
            since: string;
        };
        Term: {
            en: string;
            ko: string;
        };
        Terms: {
            countries: components["schemas"]["Term"][];
            grapes: components["schemas"]["Term"][];
            regions: components["schemas"]["Term"][];
        };
        Tier: {
            grade?: "STANDARD" | "VIP";
            opensAt: string;
            perCustomer?: number;
            quantity?: number;
        };
        TimelineEntry: {
            amount?: number;
            at: string;
            bottles?: number;
            detail: string;
            outcome: "DONE" | "WAITING" | "REFUSED" | "ENDED";
            reason?: "STOCK_OUT" | "COUPON_REJECTED" | "PRODUCT_NOT_FOUND" | "PAYMENT_TIMEOUT" | "CUSTOMER_REQUEST" | "OPERATOR" | "INELIGIBLE" | "OVERDUE" | "STOCK_LOST" | "WAIT_EXPIRED";
            step: string;
        };
        Today: {
            day: string;
            inShop: components["schemas"]["PaidOrders"];
            sales: components["schemas"]["Sales"];
            yesterday: components["schemas"]["Sales"];
        };
        TokenPair: {
            accessToken: string;
            expiresIn: number;
            refreshToken: string;
            tokenType: string;
        };
        Translations: {
            en: string;
            ko: string;
        };
        Unlink: {
            password: string;
        };
        UpdateProfile: {
            currentPassword?: string;
            locale?: "ko" | "en";
            name?: string;
            password?: string;
        };
        Wish: {
            customerId: string;
            eventId: string;
            granted?: number;
            id: string;
            orderId?: string;
            quantity: number;
            wishedAt: string;
        };
        Withdrawal: {
            id: string;
            name: string;
            orderId: string;
            productId: string;
            quantity: number;
            requestedAt: string;
            settledAt?: string;
            status: "REQUESTED" | "REFUNDED" | "ENDED";
        };
        WithdrawalReceipt: {
            restock: boolean;
        };
        Withdrawals: {
            until?: string;
            withdrawals: components["schemas"]["Withdrawal"][];
        };
    };
    responses: {
        Problem: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
    };
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
