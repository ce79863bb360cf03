-- Finds the bank accounts that were given or changed, for the review of payments.
create index payment_details on events(type) where type in (
  'entitlement.account-named', 'entitlement.details-set', 'PaymentDetailsChanged', 'ApplicantDetailsGiven', 'PeopleProposed'
);
