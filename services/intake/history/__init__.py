"""A person's earlier applications to one provider, and the benefits that the provider has granted them."""
