"""Shows without the kit that after one failed commit, those of Tantivy succeed and store nothing. Needs tantivy."""
import resource
import tempfile

import tantivy

with tempfile.TemporaryDirectory() as folder:
    schema = tantivy.SchemaBuilder().add_text_field('id', stored=True).build()
    writer = tantivy.Index(schema, path=folder).writer(num_threads=1)
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    outcomes = []
    for id in 'abcde':
        # For the second document no file can grow, as on a full disk.
        resource.setrlimit(resource.RLIMIT_FSIZE, (0, limits[1]) if id == 'b' else limits)
        try:
            writer.add_document(tantivy.Document(id=id))
            writer.commit()
            outcomes.append(f'{id} is committed')
        except ValueError as error:
            outcomes.append(f'{id} fails: {error}')
    writer.wait_merging_threads()
    searcher = tantivy.Index.open(folder).searcher()
    hits = searcher.search(tantivy.Query.all_query()).hits
    print(*outcomes, sep='\n')
    print('the index has', *sorted(searcher.doc(address)['id'][0] for _, address in hits))
