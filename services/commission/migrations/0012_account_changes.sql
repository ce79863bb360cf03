-- Finds the benefits whose payments may be on an order with a replaced account.
create index account_changes on events(stream, version) where type in (
  'entitlement.account-named', 'entitlement.details-set', 'entitlement.arrival-confirmed'
);
