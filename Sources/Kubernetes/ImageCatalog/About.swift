// ImageCatalog describes the container images that exist in the simulation. The kubelet and dockerd
// both pull from it. No real image is stored: an image's files and programs are derived from a
// short description.
//
// Start at `ImageRegistry.find`, which resolves a reference to an `Image`.
//
// Terms:
// - Catalog: the built-in repositories, listed in the `Catalog` folder.
// - Recipe (`ImageRecipe`): one repository's description. `ImageTags` says which tags it has.
// - `Image`: a recipe at one tag. `ImageFiles` and `BaseFiles` produce its files on demand.
// - `DockerImage`: an image as a Docker host stores it, with layers and a configuration.
// - Stock image: the catalog image that a learner's image was built on. It determines which
//   simulated programs the learner's image has.
// - Stock script: an official image's entrypoint script. The simulator performs its setup instead
//   of running it.
// - Stand-in server: a catalog server that only opens the real server's ports.
// - Placeholder: a labeled server that the learner asks to run for an image outside the catalog.
//
// A failed pull of an image that may be real (`ImagePlausibility`) gets a "not simulated" note, so
// that the learner does not mistake a gap in the catalog for a typo.
