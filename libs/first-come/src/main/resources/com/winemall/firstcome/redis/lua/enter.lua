-- Decides about arrivals, in their order. Returns the entries of a draw that was due, and a reply for each
-- arrival. docs/admission-log.md has the rules.
local writer, steps_left, watermark = ARGV[1], tonumber(ARGV[2]), tonumber(ARGV[3]) or math.huge
local FIELDS = { 'person', 'lot', 'reference', 'request', 'quantity', 'accepts_fewer', 'ticket', 'new_ticket',
  -- When it reached the gateway, and how long before an opening it takes part in the lottery.
  'at', 'window',
  -- Only of a pool that opens in waves: this person's limit and opening, and the units that are kept for
  -- later waves, as 'until:units' in the order of their times.
  'per_person', 'opens', 'kept' }

-- A caller waits for a draw that is at most this many microseconds away.
local JUST_BEFORE = 1000000

-- An arrival is dated back, and a draw is delayed, by at most this many microseconds.
local LAG_MAX = 30000000

-- A Redis that has lost a pool has lost the watermarks, too. Every gateway reports again within this time.
local REPORTS_WITHIN = 2000000
local EPOCH_OF_FIRST_BUILD = 2

local state, run, per_person_of_pool, has_queue, rate, opens_of_pool, closes = unpack(redis.call('HMGET',
    POOL, 'state', 'run', 'perPerson', 'line', 'rate', 'opens', 'closes'))

-- `now` is set to the time of the arrival that is being decided. `last_arrival` is that of the last ticket or
-- draw, and never goes back.
local clock, last_arrival = now, math.max(number('lastArrival'), now - LAG_MAX)

if number('epoch') > EPOCH_OF_FIRST_BUILD and clock < number('since') + REPORTS_WITHIN then
  watermark = 0
end

-- No gateway still holds an entry that it received before this time.
local function complete_until()
  return math.max(math.min(watermark, clock), last_arrival)
end

-- The answers are counted here, and added to the pool's counters once for the whole batch.
local counts = {}

-- A reply without a result is repeated by the caller, so a request is counted with its result. People who
-- came early are counted when they ask for theirs.
local function answer(arrival, counter, ...)
  if not arrival.is_drawn then
    counts.requests = (counts.requests or 0) + 1
    if counter then
      counts[counter] = (counts[counter] or 0) + 1
    end
  end
  return { ... }
end

-- The units that are kept for later waves, and when the next one opens.
local function kept_now(arrival)
  for kept_until, units in string.gmatch(arrival.kept, '(%d+):(%d+)') do
    if now < tonumber(kept_until) then
      -- A pool grows and shrinks by the units of its last wave, also between a lot and its draw.
      local growth = arrival.pool_quantity and units ~= '0' and number('quantity') - arrival.pool_quantity or 0
      return math.max(0, units + growth), tonumber(kept_until)
    end
  end
  return 0
end

-- Whether an arrival asks for the same units as the request that led to this admission.
local function asks_the_same(arrival, admission)
  if arrival.accepts_fewer == '1' then
    return admission.up_to == arrival.quantity
  end
  return admission.up_to == '0' and admission.quantity == arrival.quantity
end

-- The reply to a person who has an admission already, or had one for this request.
local function reply_again(arrival, admission, quantity, per_person)
  local person, request = arrival.person, arrival.request
  if admission and (admission.state == 'h' or admission.state == 'w') then
    return { 'UNWRITTEN' }
  end
  if admission and admission.state ~= 'S' and request == admission.request
      and asks_the_same(arrival, admission) and redis.call('SREM', UNTOLD, person) == 1 then
    -- Decided at the opening, and told now.
    if admission.state == 'H' then
      return answer(arrival, nil, 'ADMITTED_EARLY', pack(admission))
    end
    return answer(arrival, nil, 'JOINED_EARLY', redis.call('ZRANK', QUEUE, person) + 1)
  end
  if admission and admission.state == 'W' then
    if request ~= '' and request == admission.request and not asks_the_same(arrival, admission) then
      return answer(arrival, 'duplicates', 'KEY_REUSED')
    end
    return answer(arrival, 'duplicates', 'WAITING', redis.call('ZRANK', QUEUE, person) + 1)
  end
  local before = request ~= '' and redis.call('HGET', ANSWERS, person .. '|' .. request)
  if before then
    if not asks_the_same(arrival, unpack_admission(before)) then
      return answer(arrival, 'duplicates', 'KEY_REUSED')
    end
    return answer(arrival, 'duplicates', 'SAME', before)
  end
  if admission and (admission.state == 'H'
      or tonumber(admission.sold) + tonumber(admission.quantity) + quantity > per_person) then
    return answer(arrival, 'duplicates', 'ALREADY', pack(admission))
  end
end

-- The waiting room admits one arrival every 1/rate seconds, and up to `rate` at once after a pause.
-- While others have a slot, a new arrival gets a later one. Returns nothing for a person who may go on.
local function reply_of_waiting_room(arrival)
  local person, ticket = arrival.person, arrival.ticket
  local slot = rate ~= '0' and slot_of(person)
  if ticket ~= '' and (not slot or ticket ~= slot.ticket) then
    return answer(arrival, nil, 'UNKNOWN_TICKET')
  end
  if rate == '0' then
    return nil
  end
  if not slot then
    local due = math.max(number('nextDue'), clock - 1000000) + 1000000 / tonumber(rate)
    redis.call('HSET', POOL, 'nextDue', string.format('%.0f', due))
    local too_many = due > clock
    local at = too_many and due + CALLED_AHEAD or number('lastTurn')
    if at > clock then
      slot = { at = at, ticket = arrival.new_ticket }
      redis.call('HSET', POOL, 'lastTurn', string.format('%.0f', at))
      redis.call('HSET', ROOM, person, string.format('%.0f|%s', at, arrival.new_ticket))
    end
    if too_many then
      count('queued')
    end
  end
  if slot and slot.at - clock >= CALLED_AHEAD then
    return answer(arrival, nil, queued(slot, clock))
  end
  if slot and slot.at > clock then
    return { 'SOON', math.ceil((slot.at - clock) / 1000) }
  end
  redis.call('HDEL', ROOM, person)
end

local next_lot = first_lot()

-- A person has one lot. The first arrival counts. A later one stores that lot once more, so that no reply
-- confirms a lot whose commit is still under way.
local function join_lottery(arrival, opens)
  local first = arrival_of(arrival.lot)
  if not first then
    first = arrival
    first.draw_at, first.pool_quantity = string.format('%.0f', opens), first.pool_quantity or field('quantity')
    save_lot(first)
    next_lot = first_lot()
  end
  local entry = append_lot(writer, 'UNDRAWN', first)
  if opens - now > JUST_BEFORE then
    return { 'IN_LOTTERY', entry }
  end
  -- If the gateway's clock is behind, it has to wait although the opening has come here.
  return { 'DRAWN_SOON', entry, math.ceil((opens > clock and opens - clock or opens - now) / 1000) }
end

local function decide(arrival)
  local person, quantity = arrival.person, tonumber(arrival.quantity)
  local in_waves = arrival.opens ~= ''
  local opens = in_waves and arrival.opens or opens_of_pool
  local per_person = tonumber(in_waves and arrival.per_person or per_person_of_pool)

  local window = tonumber(arrival.window)
  if closes ~= '' and now >= tonumber(closes) then
    return answer(arrival, nil, 'CLOSED')
  end
  local ahead = tonumber(opens) - now
  if ahead > window then
    return answer(arrival, nil, 'NOT_OPEN')
  end
  if ahead > 0 then
    return quantity > per_person and answer(arrival, nil, 'TOO_MANY', per_person)
      or join_lottery(arrival, tonumber(opens))
  end

  local admission = admission_of(person)
  local reply = reply_again(arrival, admission, quantity, per_person)
  if reply then
    return reply
  end
  local kept, next_wave = kept_now(arrival)
  local is_next_lottery_open = kept > 0 and next_wave - now <= window
  if state == 'PAUSED' and not is_next_lottery_open then
    return answer(arrival, nil, 'PAUSED')
  end
  if quantity > per_person then
    return answer(arrival, nil, 'TOO_MANY', per_person)
  end

  local free = number('free') - kept
  local accepts_fewer = arrival.accepts_fewer == '1'
  local units = needed(quantity, accepts_fewer, free)
  -- Units can come back between two parts of a draw. No lot gets what a better one was refused.
  local refused = arrival.is_drawn and tonumber(field('refused:' .. arrival.draw_at)) or math.huge
  local fits = state == 'OPEN' and free >= units and units < refused and redis.call('ZCARD', QUEUE) == 0
  local is_wide_draw = arrival.is_drawn and window > JUST_BEFORE
  if not fits and arrival.is_drawn then
    redis.call('HSET', POOL, 'refused:' .. arrival.draw_at, math.min(units, refused))
  end
  if not fits and is_wide_draw and kept > 0 then
    arrival.queue_ends = string.format('%.0f', next_wave - window)
    limit_queue(arrival)
  end
  -- People of an earlier wave take part in the lottery of the next one, like all others. So do the units that
  -- come back meanwhile, if lots of that wave have lost.
  if is_next_lottery_open and (not fits or number('queueEnds') == next_wave - window) then
    return join_lottery(arrival, next_wave)
  end
  -- The pool's own queue begins when nothing is kept any more. The lots of a wide lottery wait in any case,
  -- so that a unit that a winner does not take goes to the next lot.
  local may_wait = (has_queue == '1' and kept == 0) or is_wide_draw
  if not fits and (not may_wait or wants_too_much(units, free)) then
    return answer(arrival, 'soldOut', 'SOLD_OUT')
  end

  reply = not arrival.is_drawn and reply_of_waiting_room(arrival)
  if reply then
    return reply
  end

  redis.call('SREM', UNTOLD, person)
  last_arrival = math.max(last_arrival, now)
  local sold, bought = 0, ''
  if admission then
    sold, bought = tonumber(admission.sold) + tonumber(admission.quantity), admission.reference
  end
  local newcomer = { state = 'w', ticket = string.format('%.0f', add('tickets', 1)), number = '0',
    quantity = fits and units or quantity, up_to = accepts_fewer and arrival.quantity or '0',
    sold = sold, arrived = string.format('%.0f', now), admitted = '0',
    reference = arrival.reference, bought = bought, request = arrival.request }
  if fits then
    return answer(arrival, nil, 'ADMITTED', admit(writer, person, newcomer))
  end
  if kept > 0 then
    arrival.queue_units = string.format('%.0f', number('quantity') - kept)
    limit_queue(arrival)
  end
  save(person, newcomer)
  redis.call('ZADD', QUEUE, newcomer.ticket, person)
  newcomer.position = redis.call('ZCARD', QUEUE)
  return answer(arrival, 'waiting', 'JOINED', append(writer, 'JOINED', person, newcomer), newcomer.position)
end

local entries_of_draw = {}

-- Decides about the lowest lot, as of its opening.
local function draw_next_lot()
  local arrival = arrival_of(next_lot.lot)
  local draw_at = arrival.draw_at
  delete_lot(arrival.lot)
  arrival.is_drawn, now = true, next_lot.opens
  last_arrival = math.max(last_arrival, now)
  local reply = decide(arrival)
  if type(reply[2]) == 'table' then
    table.insert(entries_of_draw, reply[2])
  end
  if reply[1] == 'ADMITTED' or reply[1] == 'JOINED' then
    redis.call('SADD', UNTOLD, arrival.person)
  end
  if reply[1] == 'JOINED' then
    count('waiting')
  end
  -- The arrival may have gone on to the lottery of the next wave.
  arrival.draw_at = draw_at
  table.insert(entries_of_draw, append_lot(writer, 'DRAWN', arrival))
  next_lot = first_lot()
end

local has_limited_queue = field('queueUnits')

local function dismiss_next_of_wave()
  local person = redis.call('ZRANGE', QUEUE, 0, 0)[1]
  if person then
    table.insert(entries_of_draw, dismiss(writer, person, admission_of(person)))
  else
    redis.call('HDEL', POOL, 'queueUnits')
  end
end

local function next_step()
  local is_lot_due = state == 'OPEN' and next_lot and next_lot.opens <= complete_until()
  if has_limited_queue and is_queue_over(is_lot_due and next_lot.opens or clock) then
    return dismiss_next_of_wave
  end
  return is_lot_due and draw_next_lot
end

-- Nothing is decided until the last part of a draw is stored. If Redis lost that part but not what followed,
-- its lots would be drawn again behind later people. An entry that cannot be stored stops the pool only once.
local is_all_stored = redis.call('XLEN', ENTRIES) == 0
local is_draw_unstored = not is_all_stored and clock < number('drawnAt') + LAG_MAX
if is_all_stored then
  redis.call('HDEL', POOL, 'drawnAt')
end

-- Draws the lotteries that are complete. They keep their lots during a pause. Returns false if something is left
-- to do, to keep the script short.
local function draw()
  if is_draw_unstored then
    return false
  end
  local step = next_step()
  while step and steps_left > 0 do
    step()
    has_limited_queue = field('queueUnits')
    step, steps_left = next_step(), steps_left - 1
  end
  return not step
end

-- Whether an arrival came after an opening for whose lottery a gateway may still hold entries.
local function awaits_gateways(arrival)
  local from = complete_until()
  local function is_between(opens)
    return from < tonumber(opens) and tonumber(opens) <= now
  end
  for opens in string.gmatch(arrival.kept, '(%d+):') do
    if is_between(opens) then
      return true
    end
  end
  return is_between(opens_of_pool)
end

local function reply_to(arrival)
  if not draw() then
    return { 'BEHIND' }
  end
  -- Each ticket has a time of its own, which is later than that of the one before.
  now = math.max(math.min(tonumber(arrival.at) or clock, clock), last_arrival + 1)
  return awaits_gateways(arrival) and { 'BEHIND' } or decide(arrival)
end

local is_ready = (state == 'OPEN' or state == 'PAUSED') and not is_outdated(run)
if is_ready then
  draw()
end

local replies = {}
for at = 4, #ARGV, #FIELDS do
  local arrival = {}
  for i, name in ipairs(FIELDS) do
    arrival[name] = ARGV[at + i - 1]
  end
  local reply
  if is_ready then
    reply = reply_to(arrival)
  else
    -- Not counted: the counters of a closed pool are no longer moved to PostgreSQL.
    reply = { state == 'CLOSED' and 'CLOSED' or 'NOT_READY' }
  end
  replies[#replies + 1] = reply
  -- Deciding takes longer than a microsecond, so this stays behind the real time.
  clock = clock + 1
end
if is_ready then
  redis.call('HSET', POOL, 'lastArrival', string.format('%.0f', last_arrival))
end
if #entries_of_draw > 0 then
  redis.call('HSETNX', POOL, 'drawnAt', string.format('%.0f', clock))
end
for counter, times in pairs(counts) do
  count(counter, times)
end
return { entries_of_draw, replies }
